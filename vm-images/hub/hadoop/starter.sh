#!/bin/bash
# Writes variables such as HDFS-SITE.XML_dfs.replication to their files, formats a new NameNode, and runs the command.
set -eu
for site in core-site hdfs-site; do
    properties=
    # these names are not valid in a shell
    while IFS= read -rd '' variable; do
        [[ $variable == "${site^^}".XML_* ]] || continue
        setting=${variable#*_}
        setting=${setting//&/\&amp;}
        setting=${setting//</\&lt;}
        setting=${setting//>/\&gt;}
        properties+="<property><name>${setting%%=*}</name><value>${setting#*=}</value></property>"$'\n'
    done </proc/$$/environ
    [ -z "$properties" ] || printf '<configuration>\n%s</configuration>\n' "$properties" >"$HADOOP_CONF_DIR/$site.xml"
done
if [ -n "${ENSURE_NAMENODE_DIR:-}" ] && [ ! -d "$ENSURE_NAMENODE_DIR/current" ]; then
    hdfs namenode -format -nonInteractive ${ENSURE_NAMENODE_CLUSTERID:+-clusterid "$ENSURE_NAMENODE_CLUSTERID"}
fi
exec "$@"
