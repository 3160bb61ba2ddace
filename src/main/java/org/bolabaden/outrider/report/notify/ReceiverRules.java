package org.bolabaden.outrider.report.notify;

import org.bolabaden.outrider.config.registry.Receiver;
import org.bolabaden.outrider.config.registry.Receiver.Selection;
import org.bolabaden.outrider.config.registry.ServiceName;
import org.bolabaden.outrider.support.observe.Event;

/**
 * Which events one receiver is sent, and how often.
 *
 * @param receiver the receiver's name, so that it is not notified of its own failures
 */
public record ReceiverRules(String receiver, Selection selection, Receiver.Pace pace) {
    /** The rules of a receiver. */
    public static ReceiverRules of(Receiver receiver) {
        return new ReceiverRules(receiver.name(), receiver.selection(), receiver.pace());
    }

    /**
     * Returns whether the event could matter to the receiver. It is cheap enough for the thread that emits the event.
     */
    public boolean concerns(Event event) {
        if (concernsThisReceiver(event)) {
            return false;
        }
        return switch (NoticeKey.role(event)) {
            case CLOSES, CLOSES_WITH_NEWS, FORGETS -> true;
            case OPENS, NEWS -> isTold(event) || WaitingEvents.endsACopy(event);
        };
    }

    /** Returns whether the event is severe enough, selected by the receiver, and not muted. */
    boolean isTold(Event event) {
        return !event.isMuted()
                && event.level().compareTo(selection.minLevel()) >= 0
                && (selection.events().isEmpty() || selection.events().contains(event.name()))
                && (selection.services().isEmpty()
                        || event.service()
                                .filter(name -> selection.services().stream()
                                        .map(ServiceName::value)
                                        .anyMatch(name::equals))
                                .isPresent());
    }

    private boolean concernsThisReceiver(Event event) {
        NoticeKey subject = NoticeKey.of(event);
        return subject.isOf(NoticeKind.RECEIVER)
                && subject.backend().filter(receiver::equals).isPresent();
    }
}
