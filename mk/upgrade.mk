# Upgrade tests: a release writes data, and this build continues with it. The newest release is built from the git history.
# The older ones are replayed from tests/fixtures/releases, and built only to record them.
# RELEASES_DIR=DIRECTORY uses existing builds, as DIRECTORY/VERSION/evidenced. UPGRADE_FROM=VERSION chooses releases.

# tests/http/support/upgrade.ts lists the same versions.
OLDER        = 0.1.0 0.2.0 0.3.0 0.4.0 0.5.0 0.6.0 0.7.0 0.8.0
NEWEST       = 0.9.0
COMMIT_0.1.0 = cc44b13
COMMIT_0.2.0 = dd30511
COMMIT_0.3.0 = e72987c2
COMMIT_0.4.0 = 88abc5f5
COMMIT_0.5.0 = 010cd52c
COMMIT_0.6.0 = fd0354a0
COMMIT_0.7.0 = d0cbc1f9
COMMIT_0.8.0 = e37212f5
COMMIT_0.9.0 = d880139e

RELEASES_DIR ?= $(BUILD)/released
UPGRADE_FROM ?= $(NEWEST)

.PHONY: check-upgrade check-upgrade-mongodb check-mixed-fleet check-recordings check-recordings-mongodb \
        record-releases mutate-migrations check-sim-chain-upgrade

# $(call build-release,CFLAGS,LDFLAGS,OPTION) builds release $*. The tests of a release that cannot be built count as skipped.
define build-release
	@if [ $* = 0.1.0 ] && $(PKG_CONFIG) --atleast-version=1 libmicrohttpd; then \
	    echo 'skipped: release $* crashes with libmicrohttpd 1.0 or later'; \
	elif ! git cat-file -e $(COMMIT_$*) 2>/dev/null; then \
	    echo 'skipped: release $* needs commit $(COMMIT_$*) (git fetch --unshallow) or RELEASES_DIR'; \
	else \
	    echo '  BUILD release $*' && mkdir -p $(@D) && \
	    tools/cached '$(CACHE)/releases' -o $@ $(call shell-quote,$(TOOLCHAIN); cat tools/build-release tools/units.awk) \
	        tools/build-release $3 $(COMMIT_$*) $@ CC='$(CC)' CFLAGS='$1 -g0 -w' LDFLAGS='$2'; \
	fi
endef

# Without optimisation, because the build takes longer than the tests.
$(RELEASES_DIR)/%/evidenced:
	$(call build-release,-O0,$(LDFLAGS_test),$(if $(filter $*,$(NEWEST)),-u))

# $(call release-tests,FOLDER,WRAPPER,NAME OF THE TOTALS,RELEASE). They count as skipped unless they run and replace the totals.
define release-tests
@mkdir -p $(BUILD)/totals && echo 0 0 1 >$(BUILD)/totals/$3
@if [ -x $(RELEASES_DIR)/$4/evidenced ]; then \
    NODE=$(NODE) EVIDENCED_BIN=$(abspath $(O)) RELEASES_DIR=$(abspath $(RELEASES_DIR)) UPGRADE_FROM=$4 \
        $2 tests/http/run -t $(BUILD)/totals/$3 $(CLIENT)/$1; \
fi

endef

# $(call upgrade-tests,FOLDER,WRAPPER,SUFFIX OF THE TOTALS). Each release gets its own MongoDB, because every test leaves a database open.
upgrade-tests = $(foreach release,$(UPGRADE_FROM),$(call release-tests,$1,$2,$@@$(PROFILE)$3-$(release),$(release)))

check-upgrade check-upgrade-mongodb check-mixed-fleet: $(UPGRADE_FROM:%=$(RELEASES_DIR)/%/evidenced) $(CLIENT)/compiled $(PROGRAMS)

# check-upgrade: continue with data written by the newest release; also check-upgrade-mongodb (PROFILE=test)
check-upgrade:
	$(call upgrade-tests,upgrade)


check-upgrade-mongodb: mongodb-tool
	$(call upgrade-tests,upgrade,$(ON_MONGODB))

# check-mixed-fleet: run beside the newest release on one MongoDB (PROFILE=test)
check-mixed-fleet: mongodb-tool
	$(call upgrade-tests,upgrade/fleet,$(ON_MONGODB))

RECORDINGS     = $(BUILD)/recordings
ALL_RECORDINGS = $(patsubst %,$(RECORDINGS)/%/unpacked,$(OLDER) $(NEWEST))
# The files that are also recorded on MongoDB, where each test takes seconds. Both stores hold the same records.
RECORDED_ON_MONGODB = core studies

$(RECORDINGS)/%/unpacked: tests/fixtures/releases/%.tar.xz
	@rm -rf $(@D) && mkdir -p $(@D) && tar -xJmf $< -C $(@D) && touch $@

# $(call replay,WRAPPER,OPTIONS,RELEASES,SUFFIX OF THE TOTALS)
define replay
@NODE=$(NODE) EVIDENCED_BIN=$(abspath $(O)) UPGRADE_REPLAY=$(abspath $(RECORDINGS)) UPGRADE_FROM='$3' \
    $1 tests/http/run -t $(BUILD)/totals/$@@$(PROFILE)$4 $2 $(CLIENT)/upgrade

endef
replay-on-mongodb = $(foreach release,$1,$(call replay,$(ON_MONGODB),-f '$(RECORDED_ON_MONGODB)',$(release),-$(release)))

check-recordings check-recordings-mongodb: UPGRADE_FROM = $(OLDER) $(NEWEST)
check-recordings check-recordings-mongodb: $(ALL_RECORDINGS) $(CLIENT)/compiled $(PROGRAMS)

# check-recordings: continue with the recorded data of every release; also check-recordings-mongodb (PROFILE=test)
check-recordings:
	$(call replay,,,$(UPGRADE_FROM))

check-recordings-mongodb: mongodb-tool
	$(call replay-on-mongodb,$(UPGRADE_FROM))

# mutate-migrations: switch off each reader of old data in turn; a recorded test must fail (PROFILE=test)
# A backfill's test fails by waiting in vain. The mutant's definitions replace those in a unit of several sources.
check-mutations: mutate-migrations
mutate-migrations: $(ALL_RECORDINGS) $(RELEASES_DIR)/$(NEWEST)/evidenced $(CLIENT)/compiled $(PROGRAMS)
	@COMPILE='$(COMPILE_MUTANT)' LINK='$(CC) $(ALL_LDFLAGS) -Wl,-z,muldefs' LIBS='$(CTL) $(LIB) $(ALL_LIBS)' \
	    RUNNER=tests/support/replay-mutant CAUGHT='AssertionError|Cannot read properties|did not end within' EVIDENCED_FILE_TIMEOUT=60 \
	    NODE=$(NODE) PROGRAMS=$(O) TESTS=$(CLIENT)/upgrade UPGRADE_REPLAY=$(abspath $(RECORDINGS)) \
	    NEWEST=$(NEWEST) RELEASES_DIR=$(abspath $(RELEASES_DIR)) tests/support/mutate tests/sim/mutations/migrations $(O)/$@ $(O)/src/main $(O)/src/ctl

# record-releases: record the releases in UPGRADE_FROM; with ONLY_TEST, only those tests (PROFILE=test)
record-releases: $(UPGRADE_FROM:%=$(RELEASES_DIR)/%/evidenced) $(CLIENT)/compiled $(PROGRAMS) mongodb-tool
	@NODE=$(NODE) EVIDENCED_BIN=$(abspath $(O)) RELEASES_DIR=$(abspath $(RELEASES_DIR)) ON_MONGODB='$(ON_MONGODB)' \
	    MONGODB_FILES='$(RECORDED_ON_MONGODB)' tools/record-releases $(CLIENT)/upgrade $(UPGRADE_FROM)

# check-sim-chain-upgrade: the chain simulator, with its first steps taken by release 0.2.0 (PROFILE=test)
# Its steps depend on what the store holds, so they cannot be replayed. It builds that release, and is in no tier.
check-sim-chain-upgrade: $(RELEASES_DIR)/0.2.0/evidenced $(CHAIN)
	@mkdir -p $(BUILD)/totals && echo 0 0 1 >$(BUILD)/totals/$@@$(PROFILE)
	@if [ -x $< ]; then CHAIN_RELEASE=$(abspath $(<D)) $(LONG_CHAIN); fi
