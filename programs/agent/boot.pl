# Reads $ARGV[0] bytes of program from stdin and runs them. One line: csh as a login shell takes no more.
my($n,$s)=(shift,"");while(length$s<$n){sysread(STDIN,$s,$n-length$s,length$s)||exit 1}eval$s;die$@ if$@
