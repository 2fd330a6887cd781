package drydock;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.PrivilegedExceptionAction;
import java.util.Scanner;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.hdfs.HdfsConfiguration;
import org.apache.hadoop.security.UserGroupInformation;
import org.apache.hadoop.util.Tool;
import org.apache.hadoop.util.ToolRunner;

/**
 * Runs Hadoop's own tools in one warm JVM. Argument: ADDRESS/PORT.
 *
 * <p>A request is a class, a user, a directory, a count and so many arguments, each ended by a zero byte. The response
 * has two lines: a port, and later the exit status. Files may be binary, so the client connects to that port once each
 * for standard input, output and error.
 */
public final class ToolServer {
    private record Streams(InputStream in, PrintStream out, PrintStream err) {}

    /** Inherited, because a client logs from threads of its own. */
    private static final InheritableThreadLocal<Streams> STREAMS = new InheritableThreadLocal<>();

    public static void main(String[] arguments) throws IOException {
        STREAMS.set(new Streams(System.in, System.out, System.err));
        System.setIn(new Input());
        System.setOut(new Output(false));
        System.setErr(new Output(true));
        var defaults = new HdfsConfiguration();
        UserGroupInformation.setConfiguration(defaults);
        String[] address = arguments[0].split("/");
        try (var server = new ServerSocket(Integer.parseInt(address[1]), 50, InetAddress.getByName(address[0]))) {
            while (true) {
                Socket socket = server.accept();
                defaults.size(); // parses the files if necessary, so that the copy does not have to
                new Thread(() -> serve(socket, new Configuration(defaults)), "main").start();
            }
        }
    }

    private static void serve(Socket socket, Configuration configuration) {
        try (socket; var streams = new ServerSocket(0, 3, socket.getLocalAddress())) {
            var response = new PrintStream(socket.getOutputStream());
            response.println(streams.getLocalPort());
            streams.setSoTimeout(300_000);
            try (var in = new BufferedInputStream(streams.accept().getInputStream());
                    var out = printingTo(streams.accept());
                    var err = printingTo(streams.accept())) {
                STREAMS.set(new Streams(in, out, err));
                response.println(run(new Scanner(socket.getInputStream()).useDelimiter("\0"), configuration) & 255);
            }
        } catch (IOException gone) {
            // the command was interrupted
        }
    }

    private static PrintStream printingTo(Socket socket) throws IOException {
        return new PrintStream(new BufferedOutputStream(socket.getOutputStream()), true);
    }

    private static int run(Scanner request, Configuration configuration) throws IOException {
        String tool = request.next(), name = request.next(), directory = request.next();
        var arguments = new String[Integer.parseInt(request.next())];
        for (int index = 0; index < arguments.length; index++) arguments[index] = request.next();
        // Hadoop caches file systems by this object, so each call has its own options and working directory.
        var user = UserGroupInformation.createRemoteUser(name.isEmpty() ? System.getProperty("user.name") : name);
        try {
            return user.doAs((PrivilegedExceptionAction<Integer>) () -> {
                FileSystem.getLocal(configuration).setWorkingDirectory(new Path(directory));
                var constructor = Class.forName(tool).getDeclaredConstructor(Configuration.class);
                constructor.setAccessible(true);
                return ToolRunner.run((Tool) constructor.newInstance(configuration), arguments);
            });
        } catch (Exception thrown) {
            thrown.printStackTrace();
            return 1;
        } finally {
            FileSystem.closeAllForUGI(user);
        }
    }

    private static final class Input extends InputStream {
        @Override
        public int read() throws IOException {
            return STREAMS.get().in.read();
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            return STREAMS.get().in.read(bytes, offset, length);
        }
    }

    private static final class Output extends PrintStream {
        private final boolean isError;

        Output(boolean isError) {
            super(OutputStream.nullOutputStream());
            this.isError = isError;
        }

        private PrintStream target() {
            return isError ? STREAMS.get().err : STREAMS.get().out;
        }

        @Override
        public void write(int value) {
            target().write(value);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            target().write(bytes, offset, length);
        }

        /** Ends a copy whose reader has gone. */
        @Override
        public boolean checkError() {
            return target().checkError();
        }

        /** The next call needs this stream too. */
        @Override
        public void close() {}
    }
}
