// Buys tickets from a shop's server, for an event with `identity: keyed`. It needs Java 17 and Jackson.
//
//     SLUICE_URL=http://127.0.0.1:8080 SLUICE_KEY=... java -cp JACKSON_JARS Purchase.java EVENT USER AREA QUANTITY CARD_TOKEN ATTEMPT_ID
//
// Repeat an attempt with the same id. Another card is a new attempt.
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

public class Purchase {
  public static void main(String[] args) throws Exception {
    Path saved = Path.of(URLEncoder.encode(args[5], StandardCharsets.UTF_8) + ".token"); // stands for your database
    try {
      // After a crash, do not queue again: the order may have taken the last ticket.
      if (!Files.exists(saved)) Files.writeString(saved, enter(args[0], args[1]));
      var order = new Order(null, args[2], Integer.valueOf(args[3]), new Payment("card", args[4], null));
      System.out.println("booked " + buy(args[0], Files.readString(saved), order, args[5]));
    } catch (Refusal refusal) {
      System.out.println("refused " + refusal.getMessage());
      System.exit(2);
    }
  }

  record Payment(String method, String token, String email) {}

  /** Either seats, or an area and a quantity. */
  record Order(List<String> seats, String area, Integer quantity, Payment payment) {}

  /** The request will never take effect. After any other exception, the outcome is unknown: keep the order open. */
  static class Refusal extends Exception {
    Refusal(String code) {
      super(code);
    }
  }

  /** Waits for the user's turn, and returns the admission token. */
  static String enter(String event, String user) throws Exception {
    String queue = "/events/" + event + "/queue";
    JsonNode entry = call("POST", queue, System.getenv("SLUICE_KEY"), Map.of("userId", user), null);
    String token = entry.get("token").asText();
    for (String state; !List.of("ADMITTED", "ACTIVE").contains(state = entry.get("state").asText());) {
      if (entry.get("phase").asText().equals("SOLD_OUT")) throw new Refusal("SOLD_OUT");
      if (List.of("COMPLETED", "LEFT", "EXPIRED").contains(state)) throw new Refusal(state);
      Thread.sleep(entry.get("pollAfterMs").asLong());
      entry = call("GET", queue, token, null, null);
    }
    while (!(entry = call("POST", queue + "/admission", token, Map.of(), null)).has("admissionToken")) Thread.sleep(1000);
    return entry.get("admissionToken").asText();
  }

  /** Returns the reservation's id. Repeated with the same arguments within 24 hours, it charges at most once. */
  static String buy(String event, String admission, Order order, String attemptId) throws Exception {
    JsonNode reservation = call("POST", "/events/" + event + "/reservations", admission, order, attemptId);
    String id = reservation.get("reservationId").asText();
    while (reservation.get("paymentPending").asBoolean())
      reservation = call("GET", "/reservations/" + id + "?waitMs=20000", admission, null, null);
    String state = reservation.get("state").asText();
    if (state.equals("FAILED")) { // its hold would count toward the user's limit when they try another card
      try {
        call("DELETE", "/events/" + event + "/holds/" + reservation.get("holdId").asText(), admission, null, null);
      } catch (Refusal ended) {
        // the hold has ended already
      }
    }
    if (!state.equals("CONFIRMED")) throw new Refusal(reservation.path("reason").asText(state));
    return id;
  }

  static final HttpClient HTTP = HttpClient.newHttpClient();
  static final ObjectMapper JSON = new ObjectMapper();

  static JsonNode call(String method, String path, String token, Object body, String key) throws Exception {
    var request = HttpRequest.newBuilder(URI.create(System.getenv("SLUICE_URL") + "/api/v1" + path))
        .method(method, HttpRequest.BodyPublishers.ofString(body == null ? "" : JSON.writeValueAsString(body)))
        .headers("Authorization", "Bearer " + token, "Content-Type", "application/json", "Prefer", "wait=5")
        .timeout(Duration.ofSeconds(40));
    if (key != null) request.header("Idempotency-Key", URLEncoder.encode(key, StandardCharsets.UTF_8));
    for (int attempt = 0; attempt < 60; attempt++) {
      try {
        var response = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
        int status = response.statusCode();
        if (status < 300) return JSON.readTree(response.body());
        boolean isProblem = response.headers().firstValue("Content-Type").orElse("").startsWith("application/problem+json");
        JsonNode problem = JSON.readTree(isProblem ? response.body() : "{}");
        boolean isRead = path.startsWith("/reservations/"); // a failed read decides no payment
        if (problem.path("final").asBoolean() && !isRead) throw new Refusal(problem.get("code").asText());
        if (status < 500 && !List.of(408, 409, 429).contains(status)) throw new IllegalStateException(response.body());
        Thread.sleep(1000 * response.headers().firstValueAsLong("Retry-After").orElse(1));
      } catch (IOException unanswered) {
        Thread.sleep(1000);
      }
    }
    throw new IOException("no decision on " + method + " " + path);
  }
}
