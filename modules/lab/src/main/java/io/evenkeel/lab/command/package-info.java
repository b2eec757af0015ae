/** The commands {@code lab} and {@code bench}. Start at {@code LabMain}. */
@NullMarked
package io.evenkeel.lab.command;

import org.jspecify.annotations.NullMarked;
