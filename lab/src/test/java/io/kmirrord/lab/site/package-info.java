@NullMarked
package io.kmirrord.lab.site;

import org.jspecify.annotations.NullMarked;
