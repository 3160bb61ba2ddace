// Lettuce with its default settings. sidebyside/failoverlibraries.py describes the arguments and the lines.
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;

void main(String[] arguments) {
    String master = arguments[0];
    String addresses = String.join(",", List.of(arguments).subList(1, arguments.length));
    String uri = master.equals("-") ? "redis://" + addresses : "redis-sentinel://" + addresses + "#" + master;
    try (var client = RedisClient.create(uri)) {
        var commands = client.connect().sync();
        for (String line; (line = IO.readln()) != null; ) {
            String[] words = line.split(" ");
            try {
                commands.rpush(words[0], words[1]);
                IO.println("ok");
            } catch (RedisException error) {
                IO.println(error.toString().replace('\n', ' '));
            }
        }
    }
}
