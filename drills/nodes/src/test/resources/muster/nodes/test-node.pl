# A node that does what each request's type says.
use strict;
use warnings;

$| = 1;
my ($me, $waiting);

sub say_to { print qq({"src":"$me","dest":"$_[0]","body":{$_[1]}}\n) }

while (my $line = <STDIN>) {
    my ($from, $type, $id) = map { ($line =~ /"$_":"?([\w-]+)/)[0] // '' } qw(src type msg_id);
    my $ok = qq("type":"${type}_ok","in_reply_to":$id);
    print STDERR "got $type\n";
    if ($type eq 'init') {
        ($me) = $line =~ /"node_id":"(\w+)"/;
        say_to($from, $ok);
    } elsif ($type eq 'variables') {
        say_to($from, qq($ok,"value":") . join(' ', map { "$_=$ENV{$_}" } sort keys %ENV) . '"');
    } elsif ($type eq 'fork') {
        my $child = `setsid sh -c 'echo \$\$; exec sleep 600 >/dev/null 2>&1' </dev/null &`;
        say_to($from, qq($ok,"value":) . ($child + 0));
    } elsif ($type eq 'forward') {
        $waiting = [$from, $ok];
        say_to('n1', '"type":"heartbeat","term":3');
    } elsif ($type eq 'heartbeat') {
        say_to($from, '"type":"seen"');
    } elsif ($type eq 'seen') {
        say_to(@$waiting);
    } elsif ($type eq 'crash') {
        print STDERR "line $_\n" for 1 .. 20;
        die "the reason\n";
    }
}
