// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.link.LinkReport;
import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.Opcodes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class HookWeaverTest {
    private static final ClassLoader LOADER = HookWeaverTest.class.getClassLoader();
    private static final String GENERATED = "other/agent/Generated";

    private final Installation installation = new Installation(new LinkReport("4.4.0", null, 0, List.of(), Map.of()));

    @Test
    void everyClassIsWovenAfterAnotherAgentAddedAnInterfaceWithoutAClassFile() throws Exception {
        ClassFileTransformer weaver = weaver();
        for (String name :
                HookPoint.ALL.stream().map(HookPoint::className).distinct().toList()) {
            byte[] woven = weaver.transform(
                    LOADER.getUnnamedModule(), LOADER, name.replace('.', '/'), null, null, withInterface(name));

            assertThat(installation.problems()).isEmpty();
            assertThat(new ClassReader(woven).getInterfaces()).contains(GENERATED);
            assertThat(new String(woven, StandardCharsets.ISO_8859_1).contains("bridge/agent/Hooks"))
                    .as(name + " calls a hook")
                    .isTrue();
        }
    }

    private ClassFileTransformer weaver() {
        List<ClassFileTransformer> added = new ArrayList<>();
        Instrumentation instrumentation = (Instrumentation) Proxy.newProxyInstance(
                LOADER,
                new Class<?>[] {Instrumentation.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "addTransformer" -> added.add((ClassFileTransformer) arguments[0]);
                    case "getAllLoadedClasses" -> new Class<?>[0];
                    default -> method.getReturnType() == boolean.class ? true : null;
                });
        HookWeaver.install(instrumentation, HookPoint.ALL, installation);
        return added.get(0);
    }

    private static byte[] withInterface(String className) throws IOException {
        ClassWriter writer = new ClassWriter(0);
        ClassVisitor adder = new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public void visit(
                    int version,
                    int access,
                    String name,
                    @Nullable String signature,
                    String parent,
                    String[] interfaces) {
                String[] more = Arrays.copyOf(interfaces, interfaces.length + 1);
                more[interfaces.length] = GENERATED;
                super.visit(version, access, name, signature, parent, more);
            }
        };
        new ClassReader(ClassFileLocator.ForClassLoader.of(LOADER)
                        .locate(className)
                        .resolve())
                .accept(adder, 0);
        return writer.toByteArray();
    }
}
