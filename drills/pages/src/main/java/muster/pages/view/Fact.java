package muster.pages.view;

/** A short label and its text. */
public record Fact(String label, String text) {}
