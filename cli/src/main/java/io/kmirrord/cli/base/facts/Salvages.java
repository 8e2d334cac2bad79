// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.facts;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import java.util.Map;
import java.util.TreeMap;

/** Reads the list of salvages from the view. Pure. */
public final class Salvages {
    private Salvages() {}

    /**
     * Returns the salvages of a mirror by id, even if the mirror was deleted.
     *
     * @throws io.kmirrord.cli.base.io.CliException UNKNOWN_MIRROR if there is neither the mirror nor a salvage of it
     */
    public static Map<String, RecordValue.Salvage> of(StateView view, String mirror) {
        var found = new TreeMap<String, RecordValue.Salvage>();
        view.salvages().forEach((key, value) -> {
            if (key.mirror().equals(mirror)) {
                found.put(key.salvageId(), value);
            }
        });
        if (found.isEmpty() && view.mirror(mirror).isEmpty()) {
            MirrorSnapshot.of(view, mirror);
        }
        return found;
    }

    /**
     * Returns one salvage.
     *
     * @throws io.kmirrord.cli.base.io.CliException UNKNOWN_MIRROR, UNKNOWN_SALVAGE
     */
    public static RecordValue.Salvage one(StateView view, String mirror, String id) {
        var salvage = of(view, mirror).get(id);
        if (salvage == null) {
            throw CliError.UNKNOWN_SALVAGE.with(mirror, id);
        }
        return salvage;
    }
}
