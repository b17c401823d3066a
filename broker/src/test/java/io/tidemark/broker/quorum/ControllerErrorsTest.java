package io.tidemark.broker.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.AssignReplicasToDirsResponse;
import io.tidemark.broker.protocol.message.UnregisterControllerResponse;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ControllerErrorsTest {
    @ParameterizedTest
    @EnumSource(names = {"NONE", "NOT_CONTROLLER", "INVALID_REQUEST"})
    void onlyNotControllerSendsARequestToAnotherNode(ErrorCode error) {
        assertThat(List.of(
                        new UnregisterControllerResponse().setErrorCode(error.code()),
                        new AssignReplicasToDirsResponse().setErrorCode(error.code())))
                .extracting(ControllerErrors::saysNotController)
                .containsOnly(error == ErrorCode.NOT_CONTROLLER);
    }
}
