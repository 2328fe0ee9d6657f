# Upgrade tests: each release, built from the git history, writes data and this build continues with it.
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

.PHONY: check-older-releases check-upgrade check-upgrade-mongodb check-mixed-fleet \
        check-sim-chain-upgrade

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

check-older-releases: UPGRADE_FROM = $(OLDER)
check-older-releases: $(OLDER:%=$(RELEASES_DIR)/%/evidenced) $(CLIENT)/compiled $(PROGRAMS) mongodb-tool
	$(call upgrade-tests,upgrade)
	$(call upgrade-tests,upgrade,$(ON_MONGODB),-mongodb)
	$(call upgrade-tests,upgrade/fleet,$(ON_MONGODB),-fleet)

# check-sim-chain-upgrade: the chain simulator, with its first steps taken by release 0.2.0 (PROFILE=test)
check-sim-chain-upgrade: $(RELEASES_DIR)/0.2.0/evidenced $(CHAIN)
	@mkdir -p $(BUILD)/totals && echo 0 0 1 >$(BUILD)/totals/$@@$(PROFILE)
	@if [ -x $< ]; then CHAIN_RELEASE=$(abspath $(<D)) $(LONG_CHAIN); fi
