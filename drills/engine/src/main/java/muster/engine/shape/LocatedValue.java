package muster.engine.shape;

import muster.engine.yaml.YamlPosition;

/** A value and its position in the file. */
public record LocatedValue<T>(YamlPosition position, T value) {}
