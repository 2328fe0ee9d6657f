# Record locks: the cluster test, the mutations of the coordinator, and the benchmark over the network.

.PHONY: check-locks-cluster check-locks-mutations bench-locks
CHECK_FULL_STAGES += check-locks-cluster check-locks-mutations

## make check-locks-cluster   three daemons on MongoDB through kills, a pause and a partition (PROFILE=test)
check-locks-cluster: $(CLIENT)/compiled $(PROGRAMS) mongodb-tool
	@mkdir -p $(BUILD)/totals && echo '0 0 1' >$(BUILD)/totals/$@@$(PROFILE)
	@NODE=$(NODE) EVIDENCED_BIN=$(abspath $(O)) $(ON_MONGODB) tests/http/run -t $(BUILD)/totals/$@@$(PROFILE) $(CLIENT)/locks

## make check-locks-mutations   break each safety rule of the coordinator, and require a test to fail (PROFILE=test)
check-locks-mutations: $(O)/tests/unit/locks/test_simulation $(O)/tests/unit/locks/test_coordinator
	@COMPILE='$(CC) -D_GNU_SOURCE -Iinclude -Isrc/locks -include evidenced/base/banned.h' LINK='$(CC) $(ALL_LDFLAGS)' \
	    LIBS='$(O)/tests/support/test.o $(LIB) -Wl,--as-needed $(shell $(PKG_CONFIG) --libs check) $(ALL_LIBS)' \
	    tests/unit/locks/mutate $(O)/lock-mutations $^

## make bench-locks     locks over HTTP beside Redis and etcd, then on three daemons; adds to the results of make bench
bench-locks: $(CLIENT)/compiled $(PROGRAMS) mongodb-tool
	@mkdir -p $(BUILD)/bench
	@EVIDENCED_BIN=$(abspath $(O)) $(NODE) $(CLIENT)/locks/bench.js $(BUILD)/bench/results.json $(BENCH_SECONDS) local
	@EVIDENCED_BIN=$(abspath $(O)) $(ON_MONGODB) $(NODE) $(CLIENT)/locks/bench.js $(BUILD)/bench/results.json $(BENCH_SECONDS) cluster
