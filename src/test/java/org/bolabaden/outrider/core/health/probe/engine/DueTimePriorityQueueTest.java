package org.bolabaden.outrider.core.health.probe.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class DueTimePriorityQueueTest {
    private static final class Item extends DueTimePriorityQueue.Entry {}

    @Property(tries = 300)
    void whateverIsAddedMovedAndTakenOutComesInOrderOfTime(
            @ForAll @Size(min = 1, max = 60) List<@IntRange(min = 0, max = 1_000) Integer> times,
            @ForAll List<@IntRange(min = 0, max = 1_000) Integer> moves,
            @ForAll long origin) {
        DueTimePriorityQueue<Item> queue = new DueTimePriorityQueue<>();
        List<Item> expected = new ArrayList<>();
        for (int time : times) {
            Item item = new Item();
            queue.schedule(item, origin + time);
            expected.add(item);
        }
        for (int i = 0; i < moves.size() && !expected.isEmpty(); i++) {
            Item item = expected.get(moves.get(i) % expected.size());
            if (i % 3 == 0) {
                queue.remove(item);
                expected.remove(item);
            } else {
                queue.schedule(item, origin + moves.get(i));
            }
        }
        List<Long> drained = new ArrayList<>();
        for (Item item = queue.poll(origin + 1_000); item != null; item = queue.poll(origin + 1_000)) {
            assertThat(item.scheduled()).isFalse();
            assertThat(expected).contains(item);
            drained.add(item.at() - origin);
        }
        assertThat(drained).hasSameSizeAs(expected).isSortedAccordingTo(Comparator.naturalOrder());
    }

    @Test
    void nothingComesBeforeItsTime() {
        DueTimePriorityQueue<Item> queue = new DueTimePriorityQueue<>();
        Item item = new Item();
        queue.schedule(item, 100);
        assertThat(queue.poll(99)).isNull();
        assertThat(queue.poll(100)).isSameAs(item);
        assertThat(queue.poll(100)).isNull();
    }

    @Test
    void postponingMovesEverything() {
        DueTimePriorityQueue<Item> queue = new DueTimePriorityQueue<>();
        Item item = new Item();
        queue.schedule(item, 100);
        queue.postpone(50);
        assertThat(queue.poll(149)).isNull();
        assertThat(queue.poll(150)).isSameAs(item);
    }

    @Test
    void takingOutWhatIsNotInDoesNothing() {
        DueTimePriorityQueue<Item> queue = new DueTimePriorityQueue<>();
        queue.remove(new Item());
        assertThat(queue.size()).isZero();
        assertThat(queue.first()).isNull();
    }

    @Test
    void itKnowsHowManyAreInAndWhoIsFirst() {
        DueTimePriorityQueue<Item> queue = new DueTimePriorityQueue<>();
        Item late = new Item();
        Item early = new Item();
        queue.schedule(late, 200);
        queue.schedule(early, 100);

        assertThat(queue.size()).isEqualTo(2);
        assertThat(queue.first()).isSameAs(early);
        assertThat(early.at()).isEqualTo(100);

        queue.schedule(early, 300);
        assertThat(queue.size()).as("it was moved").isEqualTo(2);
        assertThat(queue.first()).isSameAs(late);
        assertThat(early.at()).isEqualTo(300);
    }

    @Test
    void moreThanItHadRoomForComeInOrderOfTimeToo() {
        DueTimePriorityQueue<Item> queue = new DueTimePriorityQueue<>();
        for (int i = 0; i < 1_000; i++) {
            queue.schedule(new Item(), (i * 7_919L) % 1_000);
        }

        for (int time = 0; time < 1_000; time++) {
            assertThat(queue.poll(time - 1)).isNull();
            assertThat(queue.poll(time)).isNotNull();
        }
        assertThat(queue.size()).isZero();
    }

    @Test
    void whoTakesThePlaceOfOneThatIsTakenOutMayBeDueBeforeItsNeighbours() {
        DueTimePriorityQueue<Item> queue = new DueTimePriorityQueue<>();
        Item taken = new Item();
        for (int time : new int[] {0, 100, 1}) {
            queue.schedule(new Item(), time);
        }
        queue.schedule(taken, 110);
        for (int time : new int[] {120, 2, 3}) {
            queue.schedule(new Item(), time);
        }

        queue.remove(taken);

        List<Long> order = new ArrayList<>();
        for (Item item = queue.poll(1_000); item != null; item = queue.poll(1_000)) {
            order.add(item.at());
        }
        assertThat(order).containsExactly(0L, 1L, 2L, 3L, 100L, 120L);
    }

    @Test
    void entriesThatComeAndGoInTurnsKeepTheirOrder() {
        Random random = new Random(1);
        DueTimePriorityQueue<Item> queue = new DueTimePriorityQueue<>();
        List<Item> items = Stream.generate(Item::new).limit(200).toList();
        for (int step = 0; step < 5_000; step++) {
            queue.remove(items.get(random.nextInt(items.size())));
            queue.poll(random.nextInt(100));
            queue.schedule(items.get(random.nextInt(items.size())), random.nextInt(1_000));

            List<Long> queued = items.stream()
                    .filter(Item::scheduled)
                    .map(Item::at)
                    .sorted()
                    .toList();
            assertThat(queue.size()).isEqualTo(queued.size());
            assertThat(queue.first()).extracting(Item::at).isEqualTo(queued.getFirst());
        }
    }
}
