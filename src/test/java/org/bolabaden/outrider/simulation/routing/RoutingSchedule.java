package org.bolabaden.outrider.simulation.routing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * One generated fleet, and what happens to it.
 *
 * @param proxyHop true if the nodes have a HAProxy for the PROXY hop; else they use the hop by headers
 */
record RoutingSchedule(long seed, int nodes, boolean proxyHop, List<RoutingEvent> events) {

    private static final int EPISODES = 5;

    // Every number of nodes and of containers divides this one.
    private static final int CHOICES = 60;

    // A schedule starts only a few kinds of container, so that copies and rivals meet often.
    private static final List<List<Image>> CASTS = List.of(
            List.of(Image.ADDRESS_LIST, Image.LOGIN, Image.OPEN, Image.OPEN),
            List.of(Image.TCP_ADDRESS_LIST, Image.TCP_OPEN, Image.CLIENT_CERTIFICATE),
            List.of(Image.CLIENT_CERTIFICATE, Image.LOGIN, Image.OPEN, Image.TCP_OPEN),
            List.of(Image.LOGIN_ONE_AT_A_TIME, Image.ONE_AT_A_TIME, Image.PUBLISHED_SITE),
            List.of(Image.LOGIN_AT_PATH, Image.LOGIN, Image.OPEN, Image.PUBLISHED_SITE),
            List.of(Image.SHOP_DATABASE, Image.BLOG_DATABASE, Image.PUBLISHED_SITE, Image.LOGIN));

    static RoutingSchedule of(long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        int nodes = random.nextInt(3) == 0 ? 3 : 4;
        int cast = Math.floorMod(seed, CASTS.size() + 1);
        List<Image> images = cast < CASTS.size() ? CASTS.get(cast) : anyImages(random);
        List<RoutingEvent> events = new ArrayList<>();
        // An owner and a rival come first, each on a node of its own. The owner may then get a copy that is younger
        // than the rival.
        Image owner = any(images.subList(0, 2), random);
        Image rival = any(images.stream().filter(image -> image != owner).toList(), random);
        for (Image image : List.of(owner, rival, owner).subList(0, nodes > 3 && random.nextInt(3) == 0 ? 3 : 2)) {
            events.add(event(RoutingEvent.Kind.CONTAINER_STARTS, image, random));
            events.add(event(RoutingEvent.Kind.FLEET_RESTS, image, random));
        }
        for (int episode = 0; episode < EPISODES; episode++) {
            List<RoutingEvent.Kind> kinds = disturbances(random);
            for (int left = 1 + random.nextInt(4); left > 0; left--) {
                events.add(event(any(kinds, random), any(images, random), random));
            }
            boolean isLong = random.nextInt(5) == 0;
            events.add(event(
                    isLong ? RoutingEvent.Kind.FLEET_RESTS_LONG : RoutingEvent.Kind.FLEET_RESTS,
                    images.getFirst(),
                    random));
        }
        return new RoutingSchedule(seed, nodes, random.nextBoolean(), events);
    }

    private static List<Image> anyImages(RandomGenerator random) {
        List<Image> all = new ArrayList<>(List.of(Image.values()));
        Collections.shuffle(all, random);
        return all.subList(0, 4);
    }

    /**
     * Returns the kinds of event for one episode. Half of the episodes leave the containers alone, so that their owners
     * must stay.
     */
    private static List<RoutingEvent.Kind> disturbances(RandomGenerator random) {
        boolean withContainers = random.nextBoolean();
        return Stream.of(RoutingEvent.Kind.values())
                .filter(kind -> withContainers || !kind.changesContainers())
                .flatMap(kind -> Collections.nCopies(kind.share, kind).stream())
                .toList();
    }

    private static RoutingEvent event(RoutingEvent.Kind kind, Image image, RandomGenerator random) {
        return new RoutingEvent(kind, random.nextInt(CHOICES), random.nextInt(CHOICES), image, random.nextLong());
    }

    private static <T> T any(List<T> all, RandomGenerator random) {
        return all.get(random.nextInt(all.size()));
    }

    RoutingSchedule without(int event) {
        List<RoutingEvent> fewer = new ArrayList<>(events);
        fewer.remove(event);
        return new RoutingSchedule(seed, nodes, proxyHop, fewer);
    }
}
