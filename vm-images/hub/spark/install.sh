#!/bin/bash
# Adds Spark and JupyterLab to the image of HDFS.
# shellcheck source=/dev/null
. /common/packages.sh
# Spark's official image lacks Hadoop's commands too.
find /usr/bin /opt/hadoop -lname '/usr/lib/drydock/missing/*' -delete
rm /usr/lib/drydock/missing/*
install_packages
# a debugger and a type-aware completer: thousands of files, and too slow to use here
drop_packages gdb lib{babeltrace1,curl3t64-gnutls,debuginfod1t64,dw1t64,glib2.0-0t64,python3.13,source-highlight-common,source-highlight4t64} \
    lib{gnutls30t64,ngtcp2-crypto-gnutls8,rtmp1,p11-kit0} python3-{coverage,debugpy,jedi,parso,rich,setuptools,typeshed}
find /usr/share/python-babel-localedata/locale-data -name '*.dat' ! -name root.dat ! -name en.dat ! -name 'en_US*' -delete
useradd --system --uid 185 --user-group --create-home spark
install -d /opt/spark/{conf,jvm/bin} /etc/{jupyter,ipython}
install -d -o spark -m 775 /opt/spark/{work-dir,work,logs}
cd /opt/spark || exit
modules=$(python3 -c 'import site; print(site.getsitepackages()[0])')
mkdir -p "$modules"

tar -xf "/context/wheels/pyspark-$VERSION.tar.gz" --no-same-owner -C /tmp
mv /tmp/pyspark-*/deps/{bin,sbin,jars,licenses} .
mv /tmp/pyspark-*/pyspark "$modules"
ln -s "$modules" python
rm -r bin/{*.cmd,beeline,docker-image-tool.sh,run-example,spark-connect-shell,spark-shell,spark-sql,sparkR} python/pyspark/{ml,mllib,pandas,sql/connect/proto}
# Hive's server and clients, MLlib, Connect, the Scala shell, other cluster managers, RocksDB and native libraries. Hadoop is in the image below.
rm -r jars/{algebra,arpack,bcprov,blas,breeze,cats-,connect-repl,curator,hadoop-,JTransforms,jline,kubernetes,lapack}* \
    jars/{leveldb,netty-tcnative-boringssl,rocksdb,scala-compiler,spire,vertx,zookeeper}* \
    jars/hive-{beeline,cli,jdbc,service}* jars/spark-{connect,hive-thriftserver,kubernetes,mllib,repl,yarn}*

# A class archive takes nothing from a signed jar. These two have a dummy signature.
python3 /context/remove-signatures.py jars/{commons-compiler,janino}-*.jar

# The release for PyPI has only some of the start scripts.
install -m 755 /context/sbin/* sbin/
# It gives the launcher five seconds and then reports a failure, but an emulated CPU needs longer.
# shellcheck disable=SC2016 # the variable is that script's
sed -i 's,for i in {1\.\.10}$,while kill -0 "$newpid" 2>/dev/null # changed by Drydock: no time limit,' sbin/spark-daemon.sh
grep -q 'while kill -0' sbin/spark-daemon.sh

for wheel in /context/wheels/*.whl; do python3 -m zipfile -e "$wheel" "$modules"; done
cp -r python/jupyterlab-*.data/data/* /usr/local/
rm -rf python/*.data python/jupyterlab/{static,schemas,themes,tests,staging/yarn.js}
install -m 755 /context/jupyter-lab /usr/local/bin/
install -m 755 /context/java jvm/bin/
install -m 644 /context/conf/{spark-defaults.conf,log4j2.properties} conf/
echo JAVA_HOME=/opt/spark/jvm >conf/spark-env.sh
install -m 644 /context/conf/jupyter_server_config.json /etc/jupyter/
install -m 644 /context/conf/ipython_config.json /etc/ipython/
install -D -m 644 -t /usr/local/share/jupyter/lab/settings /context/conf/{overrides,page_config}.json
install -m 644 /context/python/*.py python/
chmod -R a+rX . "$modules"
# The layer's files get another time, so compiled modules must not depend on it.
find /usr/lib/python3/dist-packages -type d -name tests -prune -exec rm -r {} +
python3 -m compileall -fq --invalidation-mode unchecked-hash "$modules" /usr/lib/python3*

# as in ../hadoop/install.sh
touch -r /etc/debian_version jars/*
# Hive's jars come last, so that other jobs rarely open them.
hive='/(datanucleus|derby|hive-(common|exec|metastore|serde|shims))'
printf '%s\n' /opt/spark/jars/*.jar /opt/hadoop/lib/{commons-{beanutils,configuration,net},jetty-util,kerb,re2j,stax2,woodstox}* \
    /opt/hadoop/lib/hadoop-{annotations,auth,common,hdfs-client,mapreduce,shaded}* >/tmp/jars
{ grep -Ev "$hive" /tmp/jars; grep -E "$hive" /tmp/jars; } | paste -sd: >classpath
bash /context/list-classes.sh /tmp/classes.list
# Only an archive that a running JVM writes can hold Scala's lambdas. Its base has just Java's own classes, because that
# JVM crashes on a class in the base whose superclass is older than Java 6.
grep -E '^(@lambda-form|(@lambda-proxy )?(java|javax|jdk|sun|com/sun)/)' /tmp/classes.list >/tmp/java.list
java -Xshare:dump -XX:SharedClassListFile=/tmp/java.list -XX:SharedArchiveFile=java.jsa >/dev/null
(cd /tmp && SPARK_LOCAL_IP=127.0.0.1 SPARK_SUBMIT_OPTS="-XX:SharedArchiveFile=/opt/spark/java.jsa -XX:ArchiveClassesAtExit=/opt/spark/spark.jsa \
    -Xlog:cds=error" spark-submit --master 'local[1]' /context/load-classes.py classes.list)
SPARK_SUBMIT_OPTS="-Xshare:on" spark-submit --version
jupyter lab --version
