# Tests on a real MongoDB. tests/support/with-mongodb finds or installs the server.

ON_MONGODB = env EVIDENCED_TEST_SKIP_TOTALS=$(BUILD)/totals/$@@$(PROFILE) tests/support/with-mongodb $(abspath $(O))
MONGODB   := $(O)/tests/support/mongodb

# Each of these starts its own server, because it makes the server fail.
MONGODB_FAILURE_TESTS := $(patsubst %.c,$(O)/%,$(sort $(wildcard tests/mongodb/test_*.c)))
MONGODB_FAILURE_OBJS  := $(addprefix $(O)/tests/mongodb/,proxy.o saves.o server.o)
# These hold on every store.
MONGODB_STORE_TESTS := $(addprefix $(O)/tests/store/test_,indexes isolation port threads writes)
MONGODB_SUITES      := $(filter $(O)/tests/command/% $(O)/tests/unit/runtime/%,$(TESTS)) \
                       $(addprefix $(O)/tests/http/test_,daemon ctl imports)
# The store tests mostly wait for the driver and for elections. The command suites keep one server busy, and run one
# per core: more would slow a large read past its deadline.
MONGODB_JOBS ?= 6

.PHONY: mongodb-tool check-mongodb-7 check-mongodb-store check-mongodb check-mongodb-cluster check-mongodb-bench

mongodb-tool: $(MONGODB)

$(MONGODB): $(MONGODB).o $(O)/tests/support/mongo_client.o $(O)/tests/support/mongo_address.o
	@echo '  LD $(PROFILE) $(@F)'
	@$(CC) $(ALL_LDFLAGS) -o $@ $^ -Wl,--as-needed $(ALL_LIBS)

$(MONGODB_FAILURE_TESTS): %: %.o $(MONGODB_FAILURE_OBJS) $(TEST_MAIN) $(SUPPORT_OBJS) $(LIB)
	$(link-test)

RUN_NODE_ON_MONGODB = NODE=$(NODE) EVIDENCED_BIN=$(abspath $(O)) $(ON_MONGODB) tests/http/run -t $(BUILD)/totals/$@@$(PROFILE)-client

# check-mongodb-store: store conformance and failure tests on MongoDB (PROFILE=test)
check-mongodb-store: $(MONGODB_FAILURE_TESTS) $(MONGODB_STORE_TESTS) $(PROGRAMS) $(MONGODB)
	@$(ON_MONGODB) env $(RUN) -j $(MONGODB_JOBS) $(MONGODB_FAILURE_TESTS) $(MONGODB_STORE_TESTS)

MONGODB_7_TESTS := $(addprefix $(O)/tests/,mongodb/test_commands mongodb/test_batching command/test_budget) $(MONGODB_STORE_TESTS)

# check-mongodb-7: store conformance and server errors on MongoDB 7.0, which has no bulkWrite (PROFILE=test)
check-mongodb-7: $(MONGODB_7_TESTS) $(MONGODB)
	@MONGODB_URI= MONGODB_VERSION=7.0 $(ON_MONGODB) env $(RUN) -j $(MONGODB_JOBS) $(MONGODB_7_TESTS)

# check-mongodb: the command, HTTP and client suites on MongoDB; MONGODB_URI selects your server (PROFILE=test)
check-mongodb: $(MONGODB_SUITES) $(PROGRAMS) $(MONGODB) $(CLIENT)/compiled $(FRONTEND)/tests/compiled
	@$(ON_MONGODB) env $(RUN) $(MONGODB_SUITES)
	@$(RUN_NODE_ON_MONGODB) $(CLIENT) $(FRONTEND_TESTS)

# check-mongodb-cluster: failover on a three-member replica set, and two mongos routers (PROFILE=test)
check-mongodb-cluster: $(PROGRAMS) $(MONGODB) $(CLIENT)/compiled
	@$(RUN_NODE_ON_MONGODB) $(CLIENT)/cluster

$(BUILD)/tools/mongorestore:
	@tools/fetch-conda-program mongorestore mongo-tools $(abspath $(@D))

check-mongodb-cluster: $(BUILD)/tools/mongorestore
check-mongodb-cluster: export PATH := $(PATH):$(abspath $(BUILD))/tools/mongorestore-env/bin

# Checks that the benchmark completes with many clients, not how fast it is.
check-mongodb-bench: $(BENCH) $(PROGRAMS) $(MONGODB)
	@mkdir -p $(BUILD)/$@
	@$(ON_MONGODB) $(BENCH) measure --daemon $(O)/evidenced --directory $(BUILD)/$@ --out $(BUILD)/$@/results.json \
	    --seconds 1 --rounds 1 --only save-many

.PHONY: check-locks-cluster

# check-locks-cluster: three daemons on MongoDB through kills, a pause and a partition (PROFILE=test)
check-locks-cluster: $(CLIENT)/compiled $(PROGRAMS) mongodb-tool
	@mkdir -p $(BUILD)/totals && echo '0 0 1' >$(BUILD)/totals/$@@$(PROFILE)
	@NODE=$(NODE) EVIDENCED_BIN=$(abspath $(O)) $(ON_MONGODB) tests/http/run -t $(BUILD)/totals/$@@$(PROFILE) $(CLIENT)/locks
