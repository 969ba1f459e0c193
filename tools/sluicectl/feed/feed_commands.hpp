// The commands that work on facts: the feed with its consumers, webhooks and dead letters, and the checks and reports of a sale.
#pragma once

#include "sluicectl/cli/admin_api.hpp"
#include "sluicectl/cli/api_fields.hpp"

namespace sluice::ctl {

// feed_commands.cpp. `noun` is "consumer" or "webhook".
/// `limit` 0: all there are.
void print_feed(const settings& s, api_fields f, bool follows, std::uint64_t limit);
void list_consumers(const settings& s, const std::string& noun, bool is_quiet_without = false);
/// Adds it, or changes it.
void put_consumer(const settings& s, const std::string& noun, const std::string& name, api_fields f,
                  const std::string& secret_file, bool is_new);
/// `action`: pause, resume, rewind or delete. On a terminal, the last two ask first, unless `yes`.
void act_on_consumer(const settings& s, const std::string& noun, const std::string& name, const std::string& action,
                     const api_fields& f, bool yes);
void list_skipped(const settings& s, const std::string& webhook);
void list_letters(const settings& s, const api_fields& f);
/// On a terminal, a discard, and a retry that would send refunds, ask first, unless `yes`.
void act_on_letters(const settings& s, const std::string& action, api_fields f, bool yes);

// sale_commands.cpp
void list_reservations(const settings& s, const std::string& event, api_fields f);
void replay_event(const settings& s, const std::string& event, const api_fields& f);
void show_certificate(const settings& s, const std::string& event);
/// On a terminal, a repair asks first, unless `yes`.
void reconcile_event(const settings& s, const std::string& event, const api_fields& f, bool yes);
void warm_up_event(const settings& s, const std::string& event);
void rehearse_event(const settings& s, const std::string& event, const api_fields& f);

} // namespace sluice::ctl
