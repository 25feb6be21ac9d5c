package muster.study.history;

/**
 * A run or an exam that exists in the state directory, but could not be read.
 *
 * @param run its name
 * @param reason why it could not be read
 * @param next what to do about it
 */
public record UnreadableRun(String run, String reason, String next) {}
