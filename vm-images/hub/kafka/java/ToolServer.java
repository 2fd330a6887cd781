package drydock;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.apache.kafka.common.utils.Exit;

/**
 * Runs Kafka's own tools in one warm JVM. Argument: ADDRESS/PORT.
 *
 * <p>A request is a count and so many words, each ended by a zero byte: the main class and its arguments. Each line of
 * the response begins with 1 (standard output), 2 (standard error) or x (the exit status).
 */
public final class ToolServer {
    /** Inherited, because a tool's client logs from a thread of its own. */
    private static final InheritableThreadLocal<Call> CALL = new InheritableThreadLocal<>();

    public static void main(String[] arguments) throws IOException {
        String[] address = arguments[0].split("/");
        try (var server = new ServerSocket(Integer.parseInt(address[1]), 50, InetAddress.getByName(address[0]))) {
            System.setOut(redirected(1, System.out));
            System.setErr(redirected(2, System.err));
            Exit.setExitProcedure((status, message) -> {
                CALL.get().end(status);
                throw new Error("exited");
            });
            while (true) new Thread(new Call(server.accept()), "main").start();
        }
    }

    private static PrintStream redirected(int stream, PrintStream otherwise) {
        return new PrintStream(new OutputStream() {
            @Override
            public void write(int value) {
                Call call = CALL.get();
                if (call == null) otherwise.write(value);
                else call.write(stream, value);
            }
        });
    }

    private static final class Call implements Runnable {
        private final Socket socket;
        private final ByteArrayOutputStream[] lines = {new ByteArrayOutputStream(), new ByteArrayOutputStream()};

        Call(Socket socket) {
            this.socket = socket;
        }

        @Override
        public void run() {
            CALL.set(this);
            try {
                var request = new BufferedInputStream(socket.getInputStream());
                var arguments = new String[Integer.parseInt(word(request)) - 1];
                String tool = word(request);
                for (int index = 0; index < arguments.length; index++) arguments[index] = word(request);
                Class.forName(tool).getMethod("main", String[].class).invoke(null, (Object) arguments);
                end(0);
            } catch (Throwable thrown) {
                if (socket.isClosed()) return;
                (thrown instanceof InvocationTargetException ? thrown.getCause() : thrown).printStackTrace();
                end(1);
            }
        }

        synchronized void write(int stream, int value) {
            var line = lines[stream - 1];
            line.write(value);
            if (value != '\n') return;
            try {
                socket.getOutputStream().write((stream + line.toString()).getBytes());
            } catch (IOException gone) {
                // the command was interrupted, or has exited
            }
            line.reset();
        }

        /** Only the first status counts: a tool may catch the error that stands for its exit, and exit again. */
        synchronized void end(int status) {
            for (int stream = 1; stream <= 2; stream++) if (lines[stream - 1].size() > 0) write(stream, '\n');
            try (socket) {
                socket.getOutputStream().write(("x" + status + "\n").getBytes());
            } catch (IOException gone) {
                // as above
            }
        }

        private static String word(InputStream request) throws IOException {
            var word = new ByteArrayOutputStream();
            for (int value = request.read(); value != 0; value = request.read()) {
                if (value < 0) throw new EOFException();
                word.write(value);
            }
            return word.toString();
        }
    }
}
