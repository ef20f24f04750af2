// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

import com.fasterxml.jackson.databind.*;
import java.io.*;
import java.lang.reflect.*;
import java.net.*;
import java.nio.charset.StandardCharsets;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.admin.Admin;

/**
 * Runs the broker of the current folder, and serves KafkaFixture from the same JVM, because each further JVM would cost seconds.
 * A request is one line, [prefix, method, arguments]; the response is {"result": ...} or {"error": "..."}.
 */
public class KafkaMain {
    static final ObjectMapper JSON = new ObjectMapper();
    static final Map<String, KafkaFixture> FIXTURES = new ConcurrentHashMap<>();

    public static void main(String[] arguments) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        JsonNode settings = JSON.readTree(new File("server.json"));
        if (settings.hasNonNull("owner"))
            new Thread(() -> exitWith(Path.of("/proc", settings.get("owner").asText()))).start();
        boolean isFirstStart = !Files.exists(Path.of("data"));
        if (isFirstStart) {
            String login = "=[name=" + settings.get("user").asText() + ",password=" + settings.get("password").asText() + "]";
            kafka.tools.StorageTool.execute(new String[] {"format", "-c", "server.properties", "-t", settings.get("clusterId").asText(),
                "--add-scram", "SCRAM-SHA-256" + login, "--add-scram", "SCRAM-SHA-512" + login}, System.out);
        }
        // The controller fences a broker that stalls for this long. A restart has to wait as long for the old session to end.
        String session = "broker.session.timeout.ms=" + (isFirstStart && !settings.get("inCluster").asBoolean() ? 600_000 : 9_000);
        new Thread(() -> kafka.Kafka.main(new String[] {"server.properties", "--override", session})).start();

        String bootstrap = "127.0.0.1:" + settings.get("plaintextPort").asInt();
        KafkaFixture.await("the broker", () -> {
            new Socket(InetAddress.getLoopbackAddress(), settings.get("plaintextPort").asInt()).close();
            return true;
        });
        Admin admin = Admin.create(KafkaFixture.clientSettings(bootstrap, Map.of()));
        KafkaFixture.await("the broker's registration", () -> !admin.describeCluster().nodes().get().isEmpty());
        try (var listener = new ServerSocket(settings.get("fixturePort").asInt(), 50, InetAddress.getLoopbackAddress())) {
            while (true) {
                Socket socket = listener.accept();
                new Thread(() -> serve(socket, admin, bootstrap)).start();
            }
        }
    }

    static void exitWith(Path process) {
        while (Files.exists(process))
            java.util.concurrent.locks.LockSupport.parkNanos(1_000_000_000);
        Runtime.getRuntime().halt(0);
    }

    static void serve(Socket socket, Admin admin, String bootstrap) {
        try (socket) {
            var input = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            JsonNode request = JSON.readTree(input.readLine());
            var fixture = FIXTURES.computeIfAbsent(request.get(0).asText(), prefix -> new KafkaFixture(admin, bootstrap, prefix));
            Map<String, Object> response;
            try {
                response = Collections.singletonMap("result", invoke(fixture, request.get(1).asText(), request.get(2)));
            } catch (Exception error) {
                error.printStackTrace();
                response = Map.of("error", String.valueOf(error instanceof InvocationTargetException ? error.getCause() : error));
            }
            socket.getOutputStream().write((JSON.writeValueAsString(response) + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException error) {
            error.printStackTrace();
        }
    }

    static Object invoke(KafkaFixture fixture, String name, JsonNode arguments) throws Exception {
        for (Method method : KafkaFixture.class.getDeclaredMethods()) {
            if (!method.getName().equals(name) || !Modifier.isPublic(method.getModifiers()))
                continue;
            Object[] values = new Object[method.getParameterCount()];
            for (int i = 0; i < values.length; i++)
                values[i] = JSON.convertValue(arguments.get(i), JSON.constructType(method.getGenericParameterTypes()[i]));
            return method.invoke(fixture, values);
        }
        throw new NoSuchMethodException(name);
    }
}
