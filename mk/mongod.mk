# The stand-in for MongoDB: tests/support/mongod, an archive for test programs and a program of its own.

MONGOD_SRCS := $(filter-out tests/support/mongod/mongod.c,$(sort $(wildcard tests/support/mongod/*.c)))
MONGOD_OBJS := $(MONGOD_SRCS:%.c=$(O)/%.o)
MONGOD_LIB  := $(O)/tests/support/mongod/libmongod.a
MONGOD      := $(O)/tests/support/mongod/mongod

.PHONY: mongod

## make mongod          build the stand-in for MongoDB; tests/support/mongod/README.md
mongod: $(MONGOD)

$(MONGOD_LIB): $(MONGOD_OBJS)
	@rm -f $@
	@$(AR) rcs $@ $(MONGOD_OBJS)

$(MONGOD): $(MONGOD).o $(MONGOD_LIB) $(LIB)
	@echo '  LD $(PROFILE) $(@F)'
	@$(CC) $(ALL_LDFLAGS) -o $@ $< $(MONGOD_LIB) $(LIB) $(ALL_LIBS)

-include $(MONGOD_OBJS:.o=.d) $(MONGOD).d

# Its own tests are unit tests; others that start it are linked in the same way.
MONGOD_TESTS := $(filter $(O)/tests/unit/mongod/%,$(TESTS))
MONGOD_USERS := $(MONGOD_TESTS) $(O)/tests/http/test_fleet $(O)/tests/command/test_mongodb $(O)/tests/store/test_mongodb
$(MONGOD_USERS): $(MONGOD_LIB) | $(MONGOD)
$(MONGOD_USERS): TESTED = $(MONGOD_LIB)

.PHONY: check-mongod-standin

## make check-mongod-standin   is it like a real one? (part of check-unit)
check-mongod-standin: $(MONGOD_TESTS)
	@$(RUN) $(MONGOD_TESTS)

# Which server it is, and its cleaner.
MONGODB := $(O)/tests/support/mongodb

$(MONGODB): $(MONGODB).o $(O)/tests/support/mongo_client.o $(O)/tests/support/mongo_address.o
	@echo '  LD $(PROFILE) $(@F)'
	@$(CC) $(ALL_LDFLAGS) -o $@ $^ -Wl,--as-needed $(ALL_LIBS)

-include $(MONGODB).d

.PHONY: mongodb-tool
mongodb-tool: $(MONGODB)

# The suites that hold on every store, from the port to the front end's client.
MONGODB_PROGRAMS := $(addprefix $(O)/tests/http/test_,daemon ctl imports)
MONGODB_FAILS    := $(O)/tests/command/test_mongodb
MONGODB_TESTS    := $(filter-out $(MONGODB_FAILS),$(filter $(O)/tests/command/% $(O)/tests/unit/runtime/%,$(TESTS))) \
                    $(addprefix $(O)/tests/store/test_,indexes isolation port threads writes)
ON_MONGODB       = tests/support/with-mongodb $(abspath $(O))

.PHONY: check-mongodb

CHECK_STAGES += check-mongodb@test

## make check-mongodb   the suites on MongoDB: MONGODB_URI=mongodb://host/?replicaSet=rs0, or a stand-in (PROFILE=test)
check-mongodb: $(MONGODB_TESTS) $(MONGODB_FAILS) $(MONGODB_PROGRAMS) $(PROGRAMS) $(MONGOD) $(MONGODB) \
               $(CLIENT)/compiled $(FRONTEND)/tests/compiled
	@$(ON_MONGODB) $(MAKE) --no-print-directory check-on-mongodb

.PHONY: check-on-mongodb
check-on-mongodb:
	@$(RUN) $(MONGODB_TESTS) $(MONGODB_PROGRAMS)
	@$(RUN)-failures $(MONGODB_FAILS) # alone: it makes the server fail
	@NODE=$(NODE) EVIDENCED_BIN=$(abspath $(O)) tests/http/run -t $(BUILD)/totals/$@-client@$(PROFILE) $(CLIENT) $(FRONTEND_TESTS)
