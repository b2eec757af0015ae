/** What the long-running processes share: readiness, metrics, and access to clusters and AWS. */
@NullMarked
package io.evenkeel.server.process;

import org.jspecify.annotations.NullMarked;
