#!/usr/bin/perl
# Runs the user's program as one node, and turns its standard input and output into UDP packets, so that a packet filter loses its messages.
# The relay and the program are one process group, and each ends with the other. The relay's parent then ends whatever the program has left, and
# only then closes the socket to Muster. Needs perl-base alone, and the functions of node-reaper.pl.
#
#   perl node-relay.pl --relay-of=NAME LAB      reads LAB/node-settings; returns when the relay runs, or if no drill waits for it
#
# A Unix socket connects it to Muster, which is the clients and the services. Each line begins with a letter and, towards Muster, a time:
#
#   to Muster      H name files: hello    S line: the program wrote this    R node time: a peer's message was delivered    P: answer to P
#                  E line: a line of stderr that is meant for Muster    U text: output without a line end    L line: a last line of stderr
#                  X status: the program ended by itself
#   from Muster    M line: give this to the program    B: listen for peers    G: send to peers    P: ping    Z: close the program's stdin
#                  D node time line: give it a peer's earlier message
use strict;
use warnings;
use Fcntl;
use POSIX ();
use Socket;

use constant { CLOCK_MONOTONIC => 1, FIONREAD => 0x541B, SO_RCVBUFFORCE => 33 };
use constant { PART => 60_000, LINE_LIMIT => 4 << 20, LOG_LIMIT => 4 << 20, QUEUE_LIMIT => 32 << 20, LAST_LINES => 8, BURST => 32 };

my ($option, $lab) = @ARGV;
my ($name) = $option =~ /^--relay-of=(\w+)$/ or die "usage: node-relay.pl --relay-of=NAME LAB\n";
my $home = "$lab/$name";
my $machine = (POSIX::uname())[4];
my $clock_gettime = { x86_64 => 228, aarch64 => 113 }->{$machine} // die "the number of clock_gettime on $machine is not known\n";

open my $file, '<', "$lab/node-settings" or die "node-settings: $!\n";
my %settings = do { local $/; <$file> } =~ /([^\0]*)\0/g;
my %peers = map { my ($host, $port) = split /:/, $settings{$_}; $_ => pack_sockaddr_in($port, inet_aton($host)) } grep { /^n\d+$/ } keys %settings;

socket my $muster, AF_UNIX, SOCK_STREAM, 0 or die "socket: $!\n";
connect $muster, pack_sockaddr_un($settings{socket}) or exit 0;
socket my $network, AF_INET, SOCK_DGRAM, 0 or die "socket: $!\n";
# More than the system's usual limit needs a right that an ordinary user's lab lacks.
setsockopt $network, SOL_SOCKET, $_, 4 << 20 for SO_RCVBUF, SO_RCVBUFFORCE;

pipe my $detached, my $detaching or die "pipe: $!\n";
defined(my $reaper = fork) or die "fork: $!\n";
if ($reaper) {
    close $detaching;
    sysread $detached, my $nothing, 1;
    exit 0;
}
POSIX::setsid();
adopt_orphans();
defined(my $relay = fork) or die "fork: $!\n";
if ($relay) {
    close $_ for $detaching, $network;
    reap_after($relay);
    exit 0;
}
POSIX::setsid();
$SIG{__DIE__} = sub { print STDERR "relay: @_"; kill KILL => 0 };
open $file, '>', "$home/pid" or die "pid: $!\n";
print $file "$$\n";
close $file or die "pid: $!\n";
close $detaching;

# The time also identifies a message, so no two are equal.
my $latest = 0;
sub now {
    my $time = pack 'q2', 0, 0;
    syscall($clock_gettime, CLOCK_MONOTONIC, $time) == 0 or die "clock_gettime: $!\n";
    my ($seconds, $nanoseconds) = unpack 'q2', $time;
    $nanoseconds += $seconds * 1_000_000_000;
    return $latest = $nanoseconds > $latest ? $nanoseconds : $latest + 1;
}

my $reports = '';
sub report {
    my ($letter, $text) = @_;
    my $time = now();
    $reports .= "$letter $time $text\n";
    return $time;
}

sub flush_reports {
    while (length $reports) {
        my $written = syswrite $muster, $reports;
        defined $written or $!{EINTR} or kill KILL => 0;
        substr $reports, 0, $written // 0, '';
    }
}

opendir my $folder, "$home/disk" or die "$home/disk: $!\n";
my $files = grep { !/^\.\.?$/ } readdir $folder;
pipe my $its_input, my $input or die "pipe: $!\n";
pipe my $output, my $its_output or die "pipe: $!\n";
pipe my $errors, my $its_errors or die "pipe: $!\n";
defined(my $program = fork) or die "fork: $!\n";
if (!$program) {
    my @identity;
    my %environment = map { substr($_, length 'env:') => $settings{$_} } grep { /^env:/ } keys %settings;
    my ($shell, $nsenter) = map { my $wanted = $_; (grep { -x } map { "$_/$wanted" } split /:/, $ENV{PATH})[0] // $wanted } qw(sh nsenter);
    if (my $user = $settings{user}) {
        # Without this, the program could not open /dev/stderr.
        chown $user, $user, $its_input, $its_output, $its_errors;
        @identity = ($nsenter, "--mount=/proc/$settings{sandbox}/ns/mnt", "--setuid=$user", "--setgid=$user", '--');
        $environment{HOME} = "$home/disk";
    }
    %ENV = %environment;
    open STDIN, '<&', $its_input and open STDOUT, '>&', $its_output and open STDERR, '>&', $its_errors or die "dup: $!\n";
    exec @identity, $shell, '-c', qq(cd "\$0" || exit\n$settings{command}), "$home/disk" or die "sh: $!\n";
}
close $_ for $its_input, $its_output, $its_errors;
fcntl $_, F_SETFL, O_NONBLOCK for $input, $output, $errors;
my $stopping;
$SIG{TERM} = sub { $stopping = 1 };
$SIG{CHLD} = sub { };
$SIG{PIPE} = 'IGNORE';
report H => "$name $files";

# ---- towards the program

my (@queue, $writing);
my $queued = 0;

sub enqueue {
    my ($line, $origin) = @_;
    # A program that does not read loses messages, as with a full socket.
    return if $queued > QUEUE_LIMIT || !$input;
    $queued += length $line;
    push @queue, [$line, $origin];
}

# Writes one line when the program has read the last: some programs handle one line for each wake-up, and leave the next in their buffer.
sub feed {
    while ($input && ($writing || @queue)) {
        if (!$writing) {
            ioctl $input, FIONREAD, my $unread = pack 'i', 0;
            return if unpack('i', $unread) && @queue < BURST;
            $writing = shift @queue;
            $queued -= length $writing->[0];
            $writing->[0] .= "\n";
            report R => $writing->[1] if $writing->[1];
        }
        my $written = syswrite $input, $writing->[0];
        return if !defined $written && !$!{EPIPE};
        substr $writing->[0], 0, $written // length $writing->[0], '';
        undef $writing if $writing->[0] eq '';
    }
}

# ---- from the program

my ($listening, $released, @held);

# Returns the envelope's "dest". A body may have one too.
sub destination {
    my ($line) = @_;
    my $first = index $line, '"dest"';
    return $line =~ /"dest"\s*:\s*"(\w+)"/ ? $1 : '' if index($line, '"dest"', $first + 1) < 0;
    $line =~ s/\\.//g;
    my $depth = 0;
    while ($line =~ /([{\[])|([}\]])|"dest"\s*:\s*"([^"]*)"|"[^"]*"/g) {
        $depth += $1 ? 1 : $2 ? -1 : 0;
        return $3 if defined $3 && $depth == 1;
    }
    return '';
}

sub transmit {
    my ($to, $time, $line) = @_;
    return enqueue($line, "$name $time") if $to eq $name;
    my $parts = int((length($line) + PART - 1) / PART);
    # What cannot be sent is lost, as on any link.
    send $network, "$name $time $_ $parts " . substr($line, $_ * PART, PART), MSG_DONTWAIT, $peers{$to} for 0 .. $parts - 1;
}

sub written {
    my ($line) = @_;
    return if $line !~ /\S/;
    my $time = report S => $line;
    my $to = destination($line);
    return if !$peers{$to};
    if ($released || $to eq $name) { transmit($to, $time, $line) } elsif (@held < 10_000) { push @held, [$to, $time, $line] }
}

my @last_lines;
sub logged {
    my ($line) = @_;
    report E => substr $line, 0, 1000 if index($line, 'muster: leader') >= 0;
    return if $line !~ /\S/;
    push @last_lines, substr $line, 0, 300;
    # A stack trace begins with its cause, which its length would push out.
    splice @last_lines, $last_lines[0] =~ /^(panic: |fatal error: |Exception in thread )/ ? 1 : 0, 1 if @last_lines > LAST_LINES;
}

sub save_log {
    my ($text) = @_;
    if (-s STDERR > LOG_LIMIT) {
        rename "$home/log", "$home/log.1";
        open STDERR, '>>', "$home/log" or die "log: $!\n";
    }
    syswrite STDERR, $text;
}

# read_lines HANDLE BUFFER EACH: reads once, and passes on each complete line. Returns what it read; undefined at the end.
sub read_lines {
    my ($handle, $buffer, $each) = @_;
    my $count = sysread $handle, my $text, 65_536;
    return $!{EAGAIN} || $!{EINTR} ? '' : undef if !defined $count;
    return undef if !$count;
    $$buffer .= $text;
    if (index($text, "\n") >= 0) {
        my @lines = split /\r?\n/, $$buffer, -1;
        $$buffer = pop @lines;
        $each->($_) for @lines;
    }
    return $text;
}

my ($output_text, $error_text, $muster_text) = ('', '', '');

sub read_output {
    my $text = read_lines($output, \$output_text, \&written);
    if (length $output_text > LINE_LIMIT) {
        report U => substr $output_text, 0, 200;
        $output_text = '';
    }
    undef $output if !defined $text;
    return length $text;
}

sub read_errors {
    my $text = read_lines($errors, \$error_text, \&logged);
    $error_text = '' if length $error_text > LINE_LIMIT;
    if (defined $text) { save_log($text) } else { undef $errors }
    return length $text;
}

# ---- from the peers and from Muster

my %partial;
sub read_packets {
    for (1 .. 256) {
        defined recv $network, my $packet, 65_536, MSG_DONTWAIT or return;
        my ($from, $time, $part, $parts, $text) = split / /, $packet, 5;
        next if !defined $text;
        if ($parts > 1) {
            # The rest of an old message will not come any more.
            delete $partial{ (sort keys %partial)[0] } if keys %partial > 64;
            my $have = $partial{"$time $from"} //= {};
            $have->{$part} = $text;
            next if keys %$have < $parts;
            $text = join '', @$have{ 0 .. $parts - 1 };
            delete $partial{"$time $from"};
        }
        enqueue($text, "$from $time");
    }
}

sub obey {
    my ($letter, $text) = split / /, $_[0], 2;
    if ($letter eq 'M') {
        enqueue($text);
    } elsif ($letter eq 'D') {
        my ($from, $time, $line) = split / /, $text, 3;
        enqueue($line, "$from $time");
    } elsif ($letter eq 'P') {
        report P => '';
    } elsif ($letter eq 'B') {
        # The socket of a killed relay may still be closing.
        for (1 .. 200) { $listening = bind $network, $peers{$name} and last; select undef, undef, undef, 0.01 }
        $listening or die "bind: $!\n";
        report P => '';
    } elsif ($letter eq 'G') {
        $released = 1;
        transmit(@$_) for splice @held;
    } elsif ($letter eq 'Z') {
        report U => substr $output_text, 0, 200 if $output_text =~ /\S/;
        report L => $_ for splice @last_lines;
        ($input, $writing, @queue) = ();
    }
}

my $pause = 0;
while (waitpid($program, POSIX::WNOHANG()) <= 0) {
    feed();
    flush_reports();
    my $wanted = '';
    vec($wanted, fileno $_, 1) = 1 for grep { $_ } $muster, $output, $errors, $listening && $network;
    # Nothing signals that a pipe has become empty.
    $pause = !$writing && !@queue ? 0 : $pause < 0.01 ? $pause + 0.0002 : $pause;
    select(my $ready = $wanted, undef, undef, $pause || 0.5) > 0 or next;
    read_output() if $output && vec $ready, fileno $output, 1;
    read_errors() if $errors && vec $ready, fileno $errors, 1;
    read_packets() if $listening && vec $ready, fileno $network, 1;
    defined read_lines($muster, \$muster_text, \&obey) or kill KILL => 0 if vec $ready, fileno $muster, 1;
}
my $status = $? & 127 ? 128 + ($? & 127) : $? >> 8;
for (1 .. 64) { $output && read_output() or last }
for (1 .. 64) { $errors && read_errors() or last }
if (!$stopping) {
    logged($error_text);
    report U => substr $output_text, 0, 200 if $output_text =~ /\S/;
    report L => $_ for @last_lines;
    report X => $status;
}
flush_reports();
kill KILL => 0;
