/** Reads the YAML configuration file. Each error names the file, line, key, rule and value. */
@NullMarked
package io.evenkeel.server.config;

import org.jspecify.annotations.NullMarked;
