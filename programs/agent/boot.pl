# Starts the probe agent: reads $ARGV[0] bytes of Perl from stdin and runs them.
# It must stay on one line, because csh as a login shell does not accept a newline in an argument.
my($n,$s)=(shift,"");while(length$s<$n){sysread(STDIN,$s,$n-length$s,length$s)||exit 1}eval$s;die$@ if$@
