package muster.postgres.connection;

import java.io.IOException;
import java.net.Socket;
import java.util.Properties;
import javax.net.ssl.SSLSocket;
import org.postgresql.ssl.LibPQFactory;
import org.postgresql.util.PSQLException;

/** pgjdbc's own TLS, without versions before 1.3. pgjdbc loads this class by its name. */
public final class Tls13Sockets extends LibPQFactory {

    /** Takes the properties of the connection. */
    public Tls13Sockets(Properties properties) throws PSQLException {
        super(properties);
    }

    @Override
    public Socket createSocket(Socket plain, String host, int port, boolean autoClose) throws IOException {
        SSLSocket socket = (SSLSocket) super.createSocket(plain, host, port, autoClose);
        socket.setEnabledProtocols(new String[] {"TLSv1.3"});
        return socket;
    }
}
