/** This module has only tests. They run several processes of Evenkeel, or its commands, against real servers. */
@NullMarked
package io.evenkeel.integration;

import org.jspecify.annotations.NullMarked;
