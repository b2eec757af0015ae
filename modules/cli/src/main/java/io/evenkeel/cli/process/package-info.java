/** What the long-running commands share: readiness, metrics, and access to clusters and AWS. */
@NullMarked
package io.evenkeel.cli.process;

import org.jspecify.annotations.NullMarked;
