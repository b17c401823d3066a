package io.tidemark.chaos.internal.proxy.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.InetSocketAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JdbcUrlFormsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            jdbc:postgresql:shop?ssl=true|jdbc:postgresql://via-localhost:5433/shop?ssl=true
            jdbc:postgresql://|jdbc:postgresql://via-localhost:5433/
            jdbc:postgresql:///shop|jdbc:postgresql://via-localhost:5433/shop
            jdbc:postgresql://:20/shop|jdbc:postgresql://via-localhost:21/shop
            jdbc:postgresql://a:20,b/shop?password=x@y|jdbc:postgresql://via-a:21,via-b:5433/shop?password=x@y
            jdbc:postgresql://[::1]/shop|jdbc:postgresql://[::2]:5433/shop
            jdbc:postgresql://a/shop?port=20&ssl=true|jdbc:postgresql://via-a:21/shop?ssl=true
            jdbc:postgresql://a:30/shop?PGHOST=b&PGPORT=20|jdbc:postgresql://via-b:21/shop
            jdbc:postgresql:shop?host=a,b&port=20,30|jdbc:postgresql://via-a:21,via-b:31/shop
            jdbc:p6spy:mysql://a/shop|jdbc:p6spy:mysql://via-a:3307/shop
            jdbc:mysql:///shop|jdbc:mysql://via-localhost:3307/shop
            jdbc:mysql://:20/shop|jdbc:mysql://via-localhost:21/shop
            jdbc:mysql://a?user=me@b|jdbc:mysql://via-a:3307?user=me@b
            jdbc:mysql://[::1]:20,[::1]/shop|jdbc:mysql://[::2]:21,[::2]:3307/shop
            jdbc:mysql://me:x@a:20,you:y@b/shop|jdbc:mysql://me:x@via-a:21,you:y@via-b:3307/shop
            jdbc:mysql://me:x@[a:20,b]/shop|jdbc:mysql://me:x@[via-a:21,via-b:3307]/shop
            jdbc:mysql://[a:20]/shop|jdbc:mysql://[via-a:21]/shop
            jdbc:mysql://(host=a,port=20),(user=me,host=b)/shop|jdbc:mysql://(host=via-a,port=21),(user=me,host=via-b,port=3307)/shop
            jdbc:mysql:replication://address=(port=20)(host=a),address=(host=b)(type=replica)/shop|jdbc:mysql:replication://address=(port=21)(host=via-a),address=(host=via-b)(port=3307)(type=replica)/shop
            jdbc:mysql://a:30/shop?port=20&host=b|jdbc:mysql://via-a:31/shop?port=20&host=b
            jdbc:mariadb:sequential://a,b:20/shop|jdbc:mariadb:sequential://via-a:3307,via-b:21/shop
            jdbc:mariadb://address=(host=a)(type=primary)/shop|jdbc:mariadb://address=(host=via-a)(port=3307)(type=primary)/shop
            jdbc:sqlserver://a:30;PortNumber = 20;user=me|jdbc:sqlserver://via-a:21;user=me
            jdbc:sqlserver://a;server=b;port={20};|jdbc:sqlserver://via-b:21;
            jdbc:sqlserver://a;password={x}};portNumber=20}|jdbc:sqlserver://via-a:1434;password={x}};portNumber=20}
            jdbc:sqlserver://a\\SHOP;portNumber=20|jdbc:sqlserver://via-a\\SHOP:21
            jdbc:sqlserver://;serverName=a\\SHOP;port=20|jdbc:sqlserver://via-a\\SHOP:21
            jdbc:sqlserver://a:20;instanceName=SHOP|jdbc:sqlserver://via-a:21;instanceName=SHOP
            jdbc:sqlserver://;serverName=::1|jdbc:sqlserver://;serverName=::2;portNumber=1434
            jdbc:jtds:sqlserver://a/shop|jdbc:jtds:sqlserver://via-a:1434/shop
            jdbc:oracle:thin:@//aa|jdbc:oracle:thin:@//via-aa:1522
            jdbc:oracle:thin:@aa:20|jdbc:oracle:thin:@via-aa:21
            jdbc:oracle:thin:@aa:20:shop|jdbc:oracle:thin:@via-aa:21:shop
            jdbc:oracle:thin:@aa/shop:pooled|jdbc:oracle:thin:@via-aa:1522/shop:pooled
            jdbc:oracle:thin:me/"x@y"@aa:20/shop|jdbc:oracle:thin:me/"x@y"@via-aa:21/shop
            jdbc:oracle:thin:@tcps://aa/shop?retry_count=2|jdbc:oracle:thin:@tcps://via-aa:1522/shop?retry_count=2
            jdbc:oracle:thin:@tcp:aa:20/shop|jdbc:oracle:thin:@tcp:via-aa:21/shop
            jdbc:oracle:thin:@aa;bb:20/shop|jdbc:oracle:thin:@via-aa:1522;via-bb:21/shop
            jdbc:oracle:thin:@[::1]:20/shop|jdbc:oracle:thin:@[::2]:21/shop
            jdbc:oracle:thin:@(description=(address=(protocol=tcp)(host=aa))(address = (port = 20) (host = bb)(protocol=tcp)))|jdbc:oracle:thin:@(description=(address=(protocol=tcp)(host=via-aa)(port=1522))(address = (port =21) (host =via-bb)(protocol=tcp)))
            jdbc:h2:ssl://a/mem:shop|jdbc:h2:ssl://via-a:9093/mem:shop
            jdbc:h2:tcp://a:20,b/mem:shop;MODE=MySQL|jdbc:h2:tcp://via-a:21,via-b:9093/mem:shop;MODE=MySQL
            r2dbcs:pool:postgres://me:x@a/shop|r2dbcs:pool:postgres://me:x@via-a:5433/shop
            r2dbc:postgresql:failover://a:20,b:30/shop|r2dbc:postgresql:failover://via-a:21,via-b:31/shop
            r2dbc:postgresql:failover://a,b:30/shop|r2dbc:postgresql:failover://via-a:5433,via-b:31/shop
            r2dbc:sqlserver://a/shop|r2dbc:sqlserver://via-a:1434/shop
            r2dbc:oracle://a/shop|r2dbc:oracle://via-a:1522/shop
            jdbc:oracle:thin:@aa,bb:20;cc/shop|jdbc:oracle:thin:@via-aa:21;via-bb:21;via-cc:1522/shop
            """)
    void replacesTheAddressesThatTheDriverReads(String url, String expected) {
        assertThat(rerouted(url)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            jdbc:postgresql:shop?service=shop&password=secret|service file
            jdbc:postgresql:///shop?cloudSqlInstance=a&password=secret|cloudSqlInstance
            jdbc:postgresql://a,b/shop?port=20&password=secret|one port for each host
            jdbc:postgresql://me:secret@a/shop|no host and port
            jdbc:mysql://me:secret@a:65536/shop|from 1 to 65535
            jdbc:mysql://me:secret@a/shop?port=20|parameters host and port
            jdbc:mysql+srv://me:secret@a/shop|no host and port
            jdbc:mariadb://a/shop?localSocket=secret|localSocket
            jdbc:sqlserver://a\\SHOP;password=secret|named instance
            jdbc:sqlserver://a;instanceName=SHOP;password=secret|named instance
            jdbc:sqlserver://a;port=secret|from 1 to 65535
            jdbc:jtds:sqlserver://a:30/shop;portNumber=20;password=secret|portNumber
            jdbc:oracle:thin:me/secret@shop_high|TNS alias
            jdbc:oracle:thin:me/secret@ldap://a:389/shop|no host and port
            jdbc:oracle:thin:me/secret@(DESCRIPTION=(ADDRESS=(PROTOCOL=ipc)(KEY=a)))|no host and port
            r2dbc:h2:mem://me:secret@/shop|no host and port
            """)
    void refusesWithTheReasonAndWithoutThePassword(String url, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> rerouted(url))
                .withMessageContainingAll("ledger-db", reason)
                .withMessageNotContaining("secret");
    }

    private static String rerouted(String url) {
        return JdbcUrl.rerouted(
                "ledger-db",
                url,
                (host, port) ->
                        InetSocketAddress.createUnresolved(host.contains(":") ? "::2" : "via-" + host, port + 1));
    }
}
