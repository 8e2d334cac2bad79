// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

/** An ACL is written as {@code ALLOW READ topic user}; a topic that ends with {@code +} is a prefix. */
final class RestrictionTest {

    private static AclIndex acls(String... acls) {
        return new AclIndex(Stream.of(acls)
                .map(text -> text.split(" ", -1))
                .map(word -> new AclBinding(
                        new ResourcePattern(
                                ResourceType.TOPIC,
                                word[2].replace("+", ""),
                                word[2].endsWith("+") ? PatternType.PREFIXED : PatternType.LITERAL),
                        new AccessControlEntry(
                                "User:" + word[3],
                                "*",
                                AclOperation.valueOf(word[1]),
                                AclPermissionType.valueOf(word[0]))))
                .toList());
    }

    private static Restriction.Site site(boolean open, String... acls) {
        AclIndex index = acls(acls);
        return new Restriction.Site(index, open, OwnPrincipals.of(index, "state", "progress", "User:daemon"));
    }

    private static Restriction restrict(Restriction.Site site, String... source) {
        return Restriction.of(
                "w.orders", TopicReaders.of(acls(source).covering(AclIndex.topic("orders")), false), site, false);
    }

    private static List<String> texts(List<AclBinding> acls) {
        return acls.stream()
                .map(acl -> acl.entry().permissionType() + " " + acl.entry().operation() + " "
                        + acl.pattern().name() + " " + acl.entry().principal().substring("User:".length()))
                .toList();
    }

    private static Stream<String> readers(Restriction restriction) {
        return texts(restriction.acls()).stream()
                .filter(text -> text.startsWith("ALLOW READ "))
                .map(text -> text.substring(text.lastIndexOf(' ') + 1));
    }

    @Test
    void anOpenTopicGetsTheSourcesPrincipalsUnderItsOwnName() {
        Restriction restriction =
                restrict(site(true), "ALLOW READ ord+ alice", "ALLOW WRITE * app", "ALLOW READ other bob");

        assertThat(restriction.wider()).isTrue();
        assertThat(texts(restriction.copied()))
                .containsExactly("ALLOW READ w.orders alice", "ALLOW WRITE w.orders app");
        assertThat(readers(restriction)).containsExactly("daemon", "alice");
        assertThat(texts(restriction.own())).contains("ALLOW DESCRIBE w.orders *", "ALLOW DESCRIBE_CONFIGS w.orders *");
    }

    @Test
    void onlyALostPermissionToReadCountsAsWithheld() {
        TopicReaders source = TopicReaders.of(acls("ALLOW ALL orders alice").covering(AclIndex.topic("orders")), false);
        assertThat(acls("ALLOW READ orders alice", "ALLOW WRITE orders app", "ALLOW READ orders bob")
                        .covering(AclIndex.topic("orders")))
                .filteredOn(source::withholds)
                .extracting(AccessControlEntry::principal)
                .containsExactly("User:bob");
    }

    @Test
    void everyRoleKeepsWhatItNeedsAndOperatorsReadNoRecords() {
        Restriction restriction = restrict(
                site(
                        true,
                        "ALLOW ALL state other-daemon",
                        "ALLOW ALL progress other-daemon",
                        "ALLOW ALL state operator",
                        "ALLOW READ progress operator",
                        "ALLOW ALL state recovery",
                        "ALLOW READ state mirror"),
                "ALLOW READ orders alice");

        assertThat(readers(restriction))
                .containsExactlyInAnyOrder("daemon", "other-daemon", "recovery", "mirror", "alice");
        assertThat(texts(restriction.own()))
                .contains("ALLOW DESCRIBE w.orders operator")
                .noneMatch(text -> text.endsWith("*"));
    }

    @Test
    void aClosedClusterAndAnUnrestrictedTopicGetNoAllow() {
        assertThat(restrict(site(false), "ALLOW READ orders alice").acls()).isEmpty();
        assertThat(restrict(site(true, "ALLOW READ w.+ local"), "ALLOW READ orders alice")
                        .acls())
                .isEmpty();
        assertThat(restrict(site(true)).acls()).isEmpty();
        assertThat(restrict(site(true), "ALLOW READ orders *", "ALLOW WRITE orders app")
                        .acls())
                .isEmpty();
    }

    @Test
    void aSourceThatIsClosedWithoutAnAclClosesTheTopic() {
        assertThat(readers(Restriction.of("t", TopicReaders.of(Set.of(), true), site(true), false)))
                .containsExactly("daemon");
    }

    @Test
    void onlyDenysOfReadingForOtherPrincipalsAreCopied() {
        Restriction restriction = restrict(
                site(false, "ALLOW ALL * *", "DENY READ w+ known"),
                "ALLOW READ * *",
                "DENY ALL ord+ bob",
                "DENY READ orders known",
                "DENY WRITE orders app",
                "DENY ALL orders *",
                "DENY READ orders daemon");

        assertThat(texts(restriction.acls())).containsExactly("DENY READ w.orders bob");
        assertThat(restriction.wider()).isTrue();
        assertThat(restrict(site(false, "ALLOW READ * alice"), "DENY READ orders bob")
                        .wider())
                .isFalse();
    }

    @Test
    void aDenyForARangeThatTheDestinationCannotMatchAppliesToAllHosts() {
        Set<AccessControlEntry> range = Set.of(
                new AccessControlEntry("User:bob", "10.0.0.0/8", AclOperation.READ, AclPermissionType.DENY),
                new AccessControlEntry("User:app", "10.0.0.0/8", AclOperation.READ, AclPermissionType.ALLOW));

        assertThat(TopicReaders.portable(range, true, true)).isEqualTo(range);
        assertThat(TopicReaders.portable(range, false, true)).isEmpty();
        assertThat(TopicReaders.portable(range, true, false))
                .containsExactly(new AccessControlEntry("User:bob", "*", AclOperation.READ, AclPermissionType.DENY));
    }

    @Test
    void aRecoveredTopicHasTheReadersOfItsOriginalButNotItsWriters() {
        Restriction restriction = Restriction.ofRecovered(
                "orders",
                site(true, "ALLOW ALL orders alice", "ALLOW WRITE orders app", "DENY READ orders bob"),
                "User:replay");

        assertThat(readers(restriction)).containsExactly("daemon", "alice");
        assertThat(texts(restriction.acls()))
                .contains("DENY READ orders.recovered bob", "ALLOW CREATE orders.recovered replay")
                .filteredOn(text -> text.startsWith("ALLOW WRITE"))
                .containsExactly("ALLOW WRITE orders.recovered replay");
    }
}
