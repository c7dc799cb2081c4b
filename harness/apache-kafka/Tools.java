import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.apache.kafka.common.utils.Exit;

/**
 * Runs Kafka's command-line tools in one JVM, because starting a JVM for each takes a second.
 *
 * Each input line is one call: the class, its standard input and its arguments, each in Base64.
 * Each output line is one result: the exit code, then standard output and standard error in Base64.
 * A tool's exit is intercepted, and its shutdown hooks run at the end of the call.
 */
public final class Tools {
    /** Thrown to unwind a tool instead of exiting the JVM. */
    private static final class Exited extends RuntimeException {
        Exited() {
            super(null, null, false, false);
        }
    }

    /** The running tool's first exit code. Some tools catch Exited and exit again. */
    private static Integer exitCode;
    private static final List<Runnable> shutdownHooks = new ArrayList<>();

    public static void main(String[] unused) throws Exception {
        PrintStream answers = System.out;
        Exit.setExitProcedure((code, message) -> exit(code));
        Exit.setHaltProcedure((code, message) -> exit(code));
        Exit.setShutdownHookAdder((name, hook) -> shutdownHooks.add(hook));
        BufferedReader calls = new BufferedReader(new InputStreamReader(System.in));
        for (String line = calls.readLine(); line != null; line = calls.readLine()) {
            answers.println(run(line.split(" ")));
            answers.flush();
        }
    }

    private static void exit(int code) {
        if (exitCode == null) exitCode = code;
        throw new Exited();
    }

    private static String run(String[] fields) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        String[] arguments = new String[fields.length - 2];
        for (int i = 0; i < arguments.length; i += 1) arguments[i] = text(fields[i + 2]);
        PrintStream outBefore = System.out;
        PrintStream errBefore = System.err;
        System.setOut(new PrintStream(out, true));
        System.setErr(new PrintStream(err, true));
        System.setIn(new ByteArrayInputStream(bytes(fields[1])));
        int code = 0;
        exitCode = null;
        try {
            Class.forName(text(fields[0])).getMethod("main", String[].class).invoke(null, (Object) arguments);
        } catch (InvocationTargetException thrown) {
            code = 1;
            if (exitCode == null) thrown.getCause().printStackTrace();
        } finally {
            for (Runnable hook : shutdownHooks) hook.run();
            shutdownHooks.clear();
            System.out.flush();
            System.err.flush();
            System.setOut(outBefore);
            System.setErr(errBefore);
        }
        if (exitCode != null) code = exitCode;
        return code + " " + encoded(out) + " " + encoded(err);
    }

    private static byte[] bytes(String field) {
        return Base64.getDecoder().decode(field.substring(1));
    }

    private static String text(String field) {
        return new String(bytes(field), StandardCharsets.UTF_8);
    }

    private static String encoded(ByteArrayOutputStream bytes) {
        return "=" + Base64.getEncoder().encodeToString(bytes.toByteArray());
    }
}
