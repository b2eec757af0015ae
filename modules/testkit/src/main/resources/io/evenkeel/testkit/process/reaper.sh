# Outlives the lab and kills the processes that it left behind. Standard input is a pipe from the lab, one command per line:
#   add PID         kill this process, and its process group if it leads one, when the pipe closes
#   remove PID      forget it
#   directory PATH  delete this directory when the pipe closes
#   keep NAME       but keep this entry of the directory
# The pipe closes when the lab ends in any way, kill -9 among them.
trap '' INT TERM HUP

# A pid alone may have gone to another process since; with its start time it is this one.
started() {
    stat=''
    { read -r stat < "/proc/$1/stat"; } 2>/dev/null
    if [ -n "$stat" ]; then
        # Field 2 is the command in parentheses and may hold blanks; after it, field 22 is the 20th.
        set -- ${stat##*) }
        echo "${20}"
    else
        ps -o lstart= -p "$1" 2>/dev/null | tr -s ' ' '_'
    fi
}

children=' '
directory=''
keep=''
while read -r command value; do
    case $command in
        add)
            start=$(started "$value")
            [ -n "$start" ] && children="$children$value:$start " ;;
        remove)
            kept=' '
            for child in $children; do
                [ "${child%%:*}" = "$value" ] || kept="$kept$child "
            done
            children=$kept ;;
        directory) directory=$value ;;
        keep) keep=$value ;;
    esac
done

for child in $children; do
    pid=${child%%:*}
    if [ "$(started "$pid")" = "${child#*:}" ]; then
        # Without a group of that number the first kill does nothing. Not "kill -9 --": dash doesn't take that.
        kill -s KILL -- "-$pid" 2>/dev/null
        kill -s KILL "$pid" 2>/dev/null
    fi
done

if [ -n "$directory" ] && [ -n "$keep" ]; then
    find "$directory" -mindepth 1 -maxdepth 1 ! -name "$keep" -exec rm -rf -- {} +
elif [ -n "$directory" ]; then
    # A process that is just dying may still write into it.
    for _ in 1 2 3 4 5; do
        rm -rf -- "$directory" 2>/dev/null
        [ -e "$directory" ] || break
        sleep 1
    done
fi
