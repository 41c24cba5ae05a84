/**
 * Docker Hub's official images, in the format of `parseImageTable.ts`. Names and newest versions
 * follow docker-library/official-images of August 2026; the other facts are model-written.
 * The volumes follow `Dockerfile.oracle` of docker-library/mysql (Percona is assumed to match), the
 * Dockerfiles of 10.6 to 13.0 in MariaDB/mariadb-docker, `Dockerfile-linux.template` of
 * docker-library/mongo, and published copies of the Dockerfiles of ClickHouse, Cassandra and CouchDB.
 */
export const OFFICIAL_IMAGES = `
adminer|45|alpine curl|entrypoint.sh|php -S [::]:8080|8080|4..6 standalone fastcgi|user=adminer:100 as=server
aerospike|80|ubuntu|/entrypoint.sh|asd|3000t|any
almalinux|68|rhel||/bin/bash||8..10
alpine|3.8|alpine||/bin/sh||2.6..3.24.15 20190101..20261231|pull=600
amazoncorretto|140|rhel java||/bin/bash||8..27
amazonlinux|53|rhel||/bin/bash||1..2027
arangodb|240|alpine|/entrypoint.sh|arangod|8529|2..3|needs=ARANGO_ROOT_PASSWORD,ARANGO_NO_AUTH,ARANGO_RANDOM_ROOT_PASSWORD
archlinux|160|rhel ps||/usr/bin/bash||any
backdrop|190|php|/entrypoint.sh|apache2-foreground|80|1..1|as=server
bash|6.5|alpine bash|~|bash||3..5.3
buildpack-deps|380|buildpack||bash||any
busybox|2.219949|busybox||sh||1.21..1.29.4 1.30..1.38.2|pull=600
caddy|19|alpine||caddy run --config /etc/caddy/Caddyfile|80|2..2|dir=/srv
cassandra|165|ubuntu nodetool cqlsh|~|cassandra -f|7000t 7199t 9042t|2..6|volumes=/var/lib/cassandra
centos|76|rhel ps||/bin/bash||5..8 -latest
chronograf|85|debian|/entrypoint.sh|chronograf|8888|1..1
cirros|7|busybox curl||/sbin/init|-|0..0
clickhouse,clickhouse/clickhouse-server|190|ubuntu wget clickhouse-client|/entrypoint.sh||8123 9000t|20..26|volumes=/var/lib/clickhouse
clojure|290|debian java|entrypoint|clj||any
composer|75|alpine bash curl git php|/docker-entrypoint.sh|composer||1..2|dir=/app
consul|55|alpine curl|~|consul agent -dev -client 0.0.0.0|8300t 8500 8600t|0..1.15 -latest
couchbase|800|ubuntu|/entrypoint.sh|couchbase-server|8091 11210t|any
couchdb|140|debian curl|/docker-entrypoint.sh|/opt/couchdb/bin/couchdb|5984|1..3|needs=COUCHDB_PASSWORD volumes=/opt/couchdb/data
crate|230|rhel|/docker-entrypoint.sh|crate|4200 5432t|1..6
dart|290|debian curl dart||bash||2..3 sdk
debian|48.49|debian||bash||6..13|pull=900
docker|140|alpine docker|dockerd-entrypoint.sh|dockerd|2376s|1..29
drupal|200|php|docker-php-entrypoint|apache2-foreground|80|7..11|as=server
eclipse-mosquitto|10|alpine|/docker-entrypoint.sh|/usr/sbin/mosquitto|1883t|1..2 openssl
eclipse-temurin|200|ubuntu java|/__cacert_entrypoint.sh|jshell||8..27
elasticsearch,docker.elastic.co/elasticsearch/elasticsearch|700|rhel|~|eswrapper|9200 9300t|1..9 -latest|user=1000
elixir|600|buildpack||iex||1..1
emqx|110|debian curl|~|/opt/emqx/bin/emqx foreground|1883t 18083|4..5|user=emqx:1000
erlang|590|buildpack||erl||17..29
fedora|58|rhel||/bin/bash||20..46 rawhide
flink|640|ubuntu java|/docker-entrypoint.sh||6123t 8081|1..2
fluentd,fluent/fluentd|22|debian|/bin/entrypoint.sh|fluentd|24224t|any|pull=900 user=fluent:999
gcc|520|buildpack gcc||bash||4..16
ghost|200|debian|~|node current/index.js|2368|0..6|as=server calls=hosts
golang|300|buildpack go||bash||1.2..1.27|dir=/go
gradle|400|ubuntu curl java||gradle||3..9 graal
groovy|260|ubuntu java||groovysh||2..6|user=groovy:1000
haproxy|43|debian|~|haproxy -f /usr/local/etc/haproxy/haproxy.cfg|*|1..3|user=haproxy:99
haskell|700|debian curl||ghci||7..9
hello-world|0.010372|scratch||/hello||latest linux|pull=400
httpd|58.6|debian httpd apachectl||httpd-foreground|80|2.2..2.4.70|pull=1100 dir=/usr/local/apache2
influxdb|160|debian curl influx|/entrypoint.sh|influxd|8086|0..3 data meta core enterprise
jetty|270|ubuntu curl|/docker-entrypoint.sh|java -jar /usr/local/jetty/start.jar|8080|9..12|user=jetty:999 as=server
joomla|270|php|/entrypoint.sh|apache2-foreground|80|3..6|as=server calls=hosts
jruby|190|ubuntu java||irb||1..10
julia|320|debian|~|julia||0..1
kapacitor|150|ubuntu|/entrypoint.sh|kapacitord|9092|1..1
kibana,docker.elastic.co/kibana/kibana|420|rhel||/usr/local/bin/kibana-docker|5601|4..9 -latest|user=1000 calls=hosts
kong|120|ubuntu|/docker-entrypoint.sh|kong docker-start|8000 8443s|0..3|user=kong:1001
krakend|55|alpine|/entrypoint.sh|krakend run|8080|2..2
liquibase|250|ubuntu java|~|liquibase --help||4..5|user=liquibase:1001
logstash,docker.elastic.co/logstash/logstash|490|rhel|/usr/local/bin/docker-entrypoint||5044t 9600|1..9 -latest|user=1000
mariadb|105|ubuntu mariadb mariadb-admin mysql mysqladmin mysqld mysqldump healthcheck.sh|~|mariadbd|3306t|5..13|needs=MARIADB_ROOT_PASSWORD,MARIADB_ROOT_PASSWORD_HASH,MARIADB_ALLOW_EMPTY_ROOT_PASSWORD,MARIADB_RANDOM_ROOT_PASSWORD,MYSQL_ROOT_PASSWORD,MYSQL_ALLOW_EMPTY_PASSWORD,MYSQL_RANDOM_ROOT_PASSWORD volumes=/var/lib/mysql
matomo|205|php|/entrypoint.sh|apache2-foreground|80|3..5|as=server calls=hosts
maven|240|ubuntu curl java|/usr/local/bin/mvn-entrypoint.sh|mvn||3..4 ibmjava amazoncorretto sapmachine
mediawiki|340|php|docker-php-entrypoint|apache2-foreground|80|1..1|as=server
memcached|31.2|debian|~|memcached|11211t|1.4..1.6.50|pull=800 user=memcache:11211
mongo|290|ubuntu mongosh mongo|~|mongod|27017t|2..8|volumes=/data/db,/data/configdb
mongo-express|59|alpine bash|/docker-entrypoint.sh|mongo-express|8081|0..1|calls=hosts
mysql|233|rhel mysql mysqladmin mysqldump|~|mysqld|3306t|5.5..5.6.62 5.7..5.7.44 8..9 26..26|pull=2200 needs=MYSQL_ROOT_PASSWORD,MYSQL_ALLOW_EMPTY_PASSWORD,MYSQL_RANDOM_ROOT_PASSWORD volumes=/var/lib/mysql
nats|6.5|scratch|/nats-server|--config nats-server.conf|4222t 6222t 8222|0..2
neo4j|360|debian wget|/startup/docker-entrypoint.sh|neo4j|7474 7687t|any
nextcloud|480|php|/entrypoint.sh|apache2-foreground|80|10..35 production|as=server calls=hosts
nginx|72.223946|debian curl nginx-debug|/docker-entrypoint.sh|nginx -g 'daemon off;'|80|1.6..1.31.15|pull=1200
node|390|buildpack npm npx yarn|~|node||0..26|pull=1500
odoo|640|ubuntu curl|/entrypoint.sh|odoo|8069|8..19|user=odoo:100 calls=hosts
open-liberty|440|ubuntu||/opt/ol/wlp/bin/server run|9080|any|user=1001
openjdk|240|rhel java||jshell||6..28 -latest
oraclelinux|95|rhel||/bin/bash||5..10 -latest
percona|390|rhel mysql mysqladmin|/docker-entrypoint.sh|mysqld|3306t|any|user=mysql:1001 needs=MYSQL_ROOT_PASSWORD,MYSQL_ALLOW_EMPTY_PASSWORD,MYSQL_RANDOM_ROOT_PASSWORD volumes=/var/lib/mysql
perl|337|buildpack||perl -de0||5.8..5.45|pull=1500
photon|16|rhel||/bin/bash||1..5
php|180|php|docker-php-entrypoint|php -a||5..8.6
php:apache|180|php|docker-php-entrypoint|apache2-foreground|80|5..8.6|dir=/var/www/html
php:fpm|175|php|docker-php-entrypoint|php-fpm|9000t|5..8.6|dir=/var/www/html
phpmyadmin,phpmyadmin/phpmyadmin|195|php|/docker-entrypoint.sh|apache2-foreground|80|4..5|as=server calls=hosts
postgres|154.6|debian psql pg_isready pg_dump|~|postgres|5432t|8..19|pull=2000 needs=POSTGRES_PASSWORD,POSTGRES_HOST_AUTH_METHOD
pypy|390|buildpack||pypy3||2..3
python|364|buildpack python pip pip3||python3||2.7..3.15.30|pull=1500
r-base|360|debian||R||3..4
rabbitmq|110|ubuntu rabbitmqctl rabbitmq-diagnostics|~|rabbitmq-server|5672t 15692|3..4
rabbitmq:management|120|ubuntu rabbitmqctl rabbitmq-diagnostics|~|rabbitmq-server|5672t 15672 15692|3..4
redis|46.3|debian redis-cli redis-sentinel redis-benchmark|~|redis-server|6379t|2.6..8.10.30|pull=1000 dir=/data
redmine|260|debian|/docker-entrypoint.sh|rails server -b 0.0.0.0|3000|2..7|calls=hosts
registry|18|alpine|/entrypoint.sh|registry serve /etc/distribution/config.yml|5000|2..3
rethinkdb|48|debian||rethinkdb --bind all|8080 28015t|1..2
rocket.chat|420|debian||node main.js|3000|0..8|as=server calls=hosts
rockylinux|64|rhel||/bin/bash||8..9 -latest
ros|290|ubuntu|/ros_entrypoint.sh|bash||any
ruby|390|buildpack ruby||irb||1..4
rust|560|buildpack cargo||bash||1..1
sapmachine|250|ubuntu java||jshell||any
solr|450|ubuntu curl|~|solr-foreground|8983|5..10|user=8983
sonarqube|900|ubuntu curl|/opt/sonarqube/docker/entrypoint.sh||9000|any|user=sonarqube:1000 calls=hosts
spark|720|ubuntu java|/opt/entrypoint.sh|||any|user=spark:185
swift|1100|ubuntu swift||/bin/bash||3..6
telegraf|170|debian curl|/entrypoint.sh|telegraf|-|1..1
tomcat|220|ubuntu curl java||catalina.sh run|8080|6..11|as=tomcat dir=/usr/local/tomcat
tomee|170|ubuntu java||catalina.sh run|8080|any
traefik|50|alpine|/entrypoint.sh|traefik|*|1..3 v1..3 langres mimolette
ubuntu|27.51|ubuntu||/bin/bash||10.04..26.10.6|pull=900
varnish|125|debian|/usr/local/bin/docker-varnish-entrypoint||80|6..9 fresh old|user=varnish:1000
vault|95|alpine|~|vault server -dev|8200|0..1.13 -latest
websphere-liberty|520|ubuntu||/opt/ibm/wlp/bin/server run|9080|any|user=1001
wordpress|250|php|~|apache2-foreground|80|3..7|as=server dir=/var/www/html calls=hosts
wordpress:fpm|245|php|~|php-fpm|9000t|3..7|dir=/var/www/html
xwiki|620|ubuntu|~|xwiki|8080|any|calls=hosts
yourls|185|php|~|apache2-foreground|8080|1..1|as=server calls=hosts
zookeeper|115|ubuntu nc|/docker-entrypoint.sh|zkServer.sh start-foreground|2181t 8080|3..3
`;
