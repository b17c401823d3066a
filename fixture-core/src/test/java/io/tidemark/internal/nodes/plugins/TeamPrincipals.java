package io.tidemark.internal.nodes.plugins;

import static java.nio.charset.StandardCharsets.UTF_8;

import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.KafkaPrincipalSerde;
import org.apache.kafka.common.security.auth.SaslAuthenticationContext;
import org.apache.kafka.common.security.auth.SslAuthenticationContext;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;

/** Turns the user {@code shop-ann} into the member {@code ann} of the team {@code shop}, and notes how she has connected. */
public class TeamPrincipals implements KafkaPrincipalBuilder, KafkaPrincipalSerde {
    static final class Member extends KafkaPrincipal {
        final String team;
        final String connection;

        Member(String name, String team, String connection) {
            super(USER_TYPE, name);
            this.team = team;
            this.connection = connection;
        }
    }

    @Override
    public KafkaPrincipal build(AuthenticationContext context) {
        String connection =
                context.securityProtocol() + " " + context.clientAddress().getHostAddress();
        if (context instanceof SaslAuthenticationContext sasl) {
            connection +=
                    " " + sasl.server().getMechanismName() + (sasl.sslSession().isPresent() ? " encrypted" : "");
            if (sasl.server().getMechanismName().equals("OAUTHBEARER")) {
                OAuthBearerToken token = (OAuthBearerToken) sasl.server().getNegotiatedProperty("OAUTHBEARER.token");
                connection += " " + token.principalName() + " " + token.value().split("\\.", -1).length + " "
                        + (token.lifetimeMs() > token.startTimeMs()) + " " + token.scope();
            }
            return member(sasl.server().getAuthorizationID(), connection);
        }
        if (context instanceof SslAuthenticationContext tls) {
            try {
                return member(tls.session().getPeerPrincipal().getName().replace("CN=", ""), connection);
            } catch (SSLPeerUnverifiedException e) {
                throw new IllegalStateException(e);
            }
        }
        return KafkaPrincipal.ANONYMOUS;
    }

    private static Member member(String user, String connection) {
        String[] parts = user.split("-", 2);
        if (parts.length < 2) {
            throw new IllegalArgumentException(user + " is in no team");
        }
        return new Member(parts[1], parts[0], connection);
    }

    @Override
    public byte[] serialize(KafkaPrincipal principal) {
        String more = principal instanceof Member member ? "|" + member.team + "|" + member.connection : "";
        return (principal.getName() + more).getBytes(UTF_8);
    }

    @Override
    public KafkaPrincipal deserialize(byte[] bytes) {
        String[] parts = new String(bytes, UTF_8).split("\\|", -1);
        return parts.length == 1
                ? new KafkaPrincipal(KafkaPrincipal.USER_TYPE, parts[0])
                : new Member(parts[0], parts[1], parts[2]);
    }
}
