CHECK_FULL_STAGES += check-kappa

.PHONY: check-kappa

## make check-kappa     compare the agreement statistics with statsmodels (PROFILE=test)
check-kappa: $(CLIENT)/compiled $(PROGRAMS)
	@NODE=$(NODE) EVIDENCED_BIN=$(abspath $(O)) tests/http/run -t $(BUILD)/totals/$@@$(PROFILE) $(CLIENT)/statistics
