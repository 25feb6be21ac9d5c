# Printed by "muster completion" after picocli's functions, which know commands and options: completes the names of drills, runs, sites and
# members. For bash and zsh; muster_home is set before.

_muster_names() {
  local state="${MUSTER_STATE_HOME:-${XDG_STATE_HOME:-$HOME/.local/state}/muster}"
  case "$1" in
    drills) ls "$muster_home/drills/catalog" "${XDG_CONFIG_HOME:-$HOME/.config}/muster/drills" | sed -n 's/\.yaml$//p' ;;
    runs) echo latest && find "$state/runs" -mindepth 1 -maxdepth 2 -type d -printf '%P\n' | sort ;;
    sites) ls "$state/sites" | sed -n -e '/\.nodes\.json$/d' -e 's/\.json$//p' ;;
    members) find "$state/lab" "$state/lab-k3s" -maxdepth 1 -type d -name '[mnp][0-9]*' -printf '%f\n' | sort ;;
  esac 2>/dev/null
}

_muster() {
  _complete_muster "$@"
  [ "${#COMPREPLY[@]}" = 0 ] || return 0
  local word="${COMP_WORDS[COMP_CWORD]}" names=''
  case "${COMP_WORDS[COMP_CWORD-1]}" in
    --from) names=$(_muster_names drills) ;;
    --site | --confirm) names="lab $(_muster_names sites)" ;;
    -*) return 0 ;;
    *)
      case "${COMP_WORDS[1]} ${COMP_WORDS[2]}" in
        'run '* | 'plan '* | 'drills show') names=$(_muster_names drills) ;;
        'report '* | 'adr '* | 'timeline '* | 'alerts '* | 'share '* | 'runs show' | 'metrics serve') names=$(_muster_names runs) ;;
        'site show' | 'site allow' | 'site deny' | 'site remove') names=$(_muster_names sites) ;;
        'lab logs' | 'lab shell') names=$(_muster_names members) ;;
      esac
      ;;
  esac
  COMPREPLY=($(compgen -W "$names" -- "$word"))
  # A drill can be a file, and a run a folder.
  [ "${#COMPREPLY[@]}" != 0 ] || ! type compopt >/dev/null 2>&1 || compopt -o default
}

complete -F _muster muster
