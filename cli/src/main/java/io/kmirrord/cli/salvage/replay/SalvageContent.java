// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.salvage.replay;

import io.kmirrord.model.view.RecordValue;
import io.kmirrord.statemachine.SalvageReason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.zip.CRC32C;

/**
 * Identifies the batches of a salvage without its file, which can be on another cluster or pruned. Immutable.
 *
 * @param lostFrom the first offset that its replay delivers
 */
record SalvageContent(
        UUID topicId, int partition, long fromOffset, long endOffset, long bytes, long crc32c, long lostFrom) {
    static SalvageContent of(RecordValue.Salvage salvage, long lostFrom) {
        return new SalvageContent(
                salvage.topicId(),
                salvage.partition(),
                salvage.fromOffset(),
                salvage.endOffset(),
                salvage.bytes(),
                salvage.crc32c(),
                Math.max(lostFrom, salvage.fromOffset()));
    }

    /** Takes the first lost offset from the manifest. */
    static SalvageContent of(RecordValue.Salvage salvage) {
        return of(
                salvage,
                salvage.reason() == SalvageReason.FULL_COPY ? salvage.origin().lmo() : 0);
    }

    /** Returns the candidates whose batches a file has too, byte for byte. It reads the file only if the offsets allow that. Blocks. */
    static Set<SalvageContent> within(SalvageFile file, Collection<SalvageContent> candidates) throws IOException {
        Map<SalvageContent, CRC32C> checksums = new HashMap<>();
        candidates.stream().filter(one -> one.fits(file.salvage())).forEach(one -> checksums.put(one, new CRC32C()));
        Map<SalvageContent, Long> sizes = new HashMap<>();
        if (!checksums.isEmpty()) {
            file.read(
                    0,
                    (batch, _) -> checksums.forEach((one, crc) -> {
                        if (batch.lastOffset() >= one.fromOffset && batch.baseOffset() < one.endOffset) {
                            ByteBuffer bytes = ByteBuffer.allocate(batch.sizeInBytes());
                            batch.writeTo(bytes);
                            crc.update(bytes.flip());
                            sizes.merge(one, (long) batch.sizeInBytes(), Long::sum);
                        }
                    }));
        }
        Set<SalvageContent> found = new HashSet<>();
        checksums.forEach((one, crc) -> {
            if (crc.getValue() == one.crc32c && sizes.getOrDefault(one, 0L) == one.bytes) {
                found.add(one);
            }
        });
        return found;
    }

    private boolean fits(RecordValue.Salvage salvage) {
        return topicId.equals(salvage.topicId())
                && partition == salvage.partition()
                && fromOffset >= salvage.fromOffset()
                && endOffset <= salvage.endOffset();
    }
}
