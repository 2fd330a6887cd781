# archive-lambdas.pl MODULES: lets class archives hold serializable lambdas, which all of Scala's are. Spark's driver would
# otherwise generate 4,000 classes at each start.
#
# Java leaves them out because an archive cannot tell a serializable lambda from a plain one with the same method and
# types in the same class. That concerns only the classes in the archive, and never a user's.
use strict;
use warnings;

open(my $file, '+<:raw', $ARGV[0]) or die "$ARGV[0]: $!\n";
my $modules = do { local $/; <$file> };
# In register() and find() of java.lang.invoke.LambdaProxyClassArchive, isSerializable, altInterfaces.length and
# altMethods.length each become iconst_0, padded with nop.
my $count = $modules =~ s/\x15\x06(\x9a..)\x19\x07\xbe(...)\x19\x08\xbe/\x03\x00$1\x03\x00\x00$2\x03\x00\x00/sg;
$count == 2 or die "LambdaProxyClassArchive has changed: look at $0 again.\n";
seek($file, 0, 0) and print {$file} $modules and close($file) or die "$ARGV[0]: $!\n";
