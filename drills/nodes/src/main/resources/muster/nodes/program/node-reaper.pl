# Ends all that a program has started, also what has left its process group or session. The process that calls adopt_orphans inherits each
# descendant whose parent ends. Needs perl-base alone.
use strict;
use warnings;
use POSIX ();

use constant PR_SET_CHILD_SUBREAPER => 36;

sub adopt_orphans {
    my $machine = (POSIX::uname())[4];
    my $prctl = { x86_64 => 157, aarch64 => 167, riscv64 => 167, armv7l => 172, i686 => 172 }->{$machine}
        // die "the number of prctl on $machine is not known\n";
    syscall($prctl, PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0) == 0 or die "prctl: $!\n";
}

sub children {
    opendir my $processes, '/proc' or die "/proc: $!\n";
    return grep {
        my $stat;
        /^\d+$/ && open($stat, '<', "/proc/$_/stat") && (do { local $/; <$stat> } // '') =~ /.*\) \S (\d+)/s && $1 == $$;
    } readdir $processes;
}

# reap_after CHILD [PARENT]: waits until the child ends, a signal asks for that, or the parent is gone. Then kills every descendant, and returns
# the child's exit code as a shell gives it.
sub reap_after {
    my ($child, $parent) = @_;
    my ($status, $asked);
    $SIG{$_} = sub { $asked = 1 } for qw(INT TERM HUP);
    $SIG{CHLD} = sub { };
    until (defined $status || $asked || $parent && getppid() != $parent) {
        my $ended = waitpid -1, $parent ? POSIX::WNOHANG() : 0;
        $status = $? if $ended == $child;
        select undef, undef, undef, 0.1 if $ended == 0;
    }
    while (waitpid(-1, POSIX::WNOHANG()) >= 0) {
        kill KILL => children();
        select undef, undef, undef, 0.002;
    }
    $status //= 9;
    return $status & 127 ? 128 + ($status & 127) : $status >> 8;
}

# run_and_reap WORD...: runs a command on this process's streams, and exits as it does.
sub run_and_reap {
    my $parent = getppid();
    adopt_orphans();
    defined(my $child = fork) or die "fork: $!\n";
    exec @_ or die "$_[0]: $!\n" if !$child;
    POSIX::close($_) for 0, 1;
    POSIX::_exit(reap_after($child, $parent));
}
