# Upgrade tests: the previous release, built from the git history, writes data and this build continues with it.
# RELEASED_BIN=DIRECTORY uses an existing build of the release instead.

RELEASED_COMMIT = cc44b13
RELEASED_TREE   = $(BUILD)/released/$(RELEASED_COMMIT)
RELEASED_BIN   ?= $(RELEASED_TREE)/build/release

CHECK_STAGES      += check-upgrade check-upgrade-mongodb
CHECK_FULL_STAGES += check-mixed-fleet

.PHONY: check-upgrade check-upgrade-mongodb check-mixed-fleet

$(RELEASED_TREE)/build/release/evidenced:
	@if ! $(PKG_CONFIG) --atleast-version=1 libmicrohttpd && git cat-file -e $(RELEASED_COMMIT) 2>/dev/null; then \
	    echo '  BUILD $(RELEASED_COMMIT)' && mkdir -p $(RELEASED_TREE) && \
	    git archive $(RELEASED_COMMIT) | tar -x -C $(RELEASED_TREE) && \
	    MAKEFLAGS= $(MAKE_COMMAND) -C $(RELEASED_TREE) -j $(JOBS) BUILD=build PROFILE=release CC='$(CCACHE) $(CC)' \
	        CFLAGS='-O0 -g0 -w' build/release/evidenced >/dev/null; \
	fi

# $(call upgrade-tests,FOLDER,WRAPPER). The stage counts as skipped unless the tests run and replace its totals.
define upgrade-tests
@mkdir -p $(BUILD)/totals && echo 0 0 1 >$(BUILD)/totals/$@@$(PROFILE)
@if $(PKG_CONFIG) --atleast-version=1 libmicrohttpd && [ '$(origin RELEASED_BIN)' = file ]; then \
    echo 'skipped: $@ runs release $(RELEASED_COMMIT), which crashes with libmicrohttpd 1.0 or later'; \
elif [ ! -x $(RELEASED_BIN)/evidenced ]; then \
    echo 'skipped: $@ needs commit $(RELEASED_COMMIT) (git fetch --unshallow) or RELEASED_BIN'; \
else \
    NODE=$(NODE) EVIDENCED_BIN=$(abspath $(O)) RELEASED_BIN=$(abspath $(RELEASED_BIN)) \
        $2 tests/http/run -t $(BUILD)/totals/$@@$(PROFILE) $(CLIENT)/$1; \
fi
endef

check-upgrade check-upgrade-mongodb check-mixed-fleet: $(RELEASED_BIN)/evidenced $(CLIENT)/compiled $(PROGRAMS)

## make check-upgrade   continue with data written by the previous release; also check-upgrade-mongodb (PROFILE=test)
check-upgrade:
	$(call upgrade-tests,upgrade)

check-upgrade-mongodb: mongodb-tool
	$(call upgrade-tests,upgrade,$(ON_MONGODB))

## make check-mixed-fleet   run beside the previous release on one MongoDB (PROFILE=test)
check-mixed-fleet: mongodb-tool
	$(call upgrade-tests,upgrade/fleet,$(ON_MONGODB))
