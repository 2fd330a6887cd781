package drydock;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.Socket;
import java.util.Arrays;
import java.util.Scanner;
import org.apache.cassandra.tools.INodeProbeFactory;
import org.apache.cassandra.tools.NodeProbe;
import org.apache.cassandra.tools.NodeTool;
import org.apache.cassandra.tools.Output;

/** One run of nodetool. bin/call-tool has the protocol. */
final class NodetoolCall extends Thread implements INodeProbeFactory {
    private final Socket socket;
    private final Lines[] streams = {new Lines(1), new Lines(2)};

    NodetoolCall(Socket socket) {
        super("nodetool");
        this.socket = socket;
    }

    /** For the commands that print to System.out, such as help. */
    static PrintStream redirected(int stream, PrintStream otherwise) {
        return new PrintStream(otherwise) {
            @Override
            public void print(String text) {
                if (currentThread() instanceof NodetoolCall call) new PrintStream(call.streams[stream - 1]).print(text);
                else otherwise.print(text);
            }

            @Override
            public void println(String text) {
                print(text + "\n");
            }
        };
    }

    @Override
    public void run() {
        var output = new Output(new PrintStream(streams[0]), new PrintStream(streams[1]));
        try {
            var request = new Scanner(socket.getInputStream());
            var arguments = new String[Integer.parseInt(word(request))];
            Arrays.setAll(arguments, index -> word(request));
            end(new NodeTool(this, output).execute(arguments));
        } catch (IOException | RuntimeException thrown) {
            thrown.printStackTrace(output.err);
            end(1);
        }
    }

    @Override
    public NodeProbe create(String host, int port) throws IOException {
        return new NodeProbe(host, port);
    }

    @Override
    public NodeProbe create(String host, int port, String user, String password) throws IOException {
        return new NodeProbe(host, port, user, password);
    }

    /** Only the first status counts: nodetool catches the error that stands for its exit. */
    void end(int status) {
        for (var stream : streams) if (stream.line.size() > 0) stream.write('\n');
        try (socket) {
            socket.getOutputStream().write(("x" + status + "\n").getBytes());
        } catch (IOException gone) {
            // the command was interrupted, or has exited
        }
    }

    private static String word(Scanner request) {
        return request.findWithinHorizon("[^\0]*\0", 0).replace("\0", "");
    }

    private final class Lines extends OutputStream {
        private final int stream;
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();

        Lines(int stream) {
            this.stream = stream;
        }

        @Override
        public void write(int value) {
            line.write(value);
            if (value != '\n') return;
            try {
                socket.getOutputStream().write((stream + line.toString()).getBytes());
            } catch (IOException gone) {
                // as above
            }
            line.reset();
        }
    }
}
