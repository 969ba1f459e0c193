#include "sluicectl/events/import_options.hpp"

namespace sluice::ctl {

namespace {

void add_area_format_options(CLI::App* plan, area_format_options& format) {
  auto* catalogue = plan->add_flag("--catalogue", format.is_catalogue,
                                   "Read a course catalogue: also professors, rooms, departments, dates and cancelled "
                                   "sections; eligibility is shown as text");
  plan->add_option("--periods", format.periods_file, "Table of class periods, with lines such as 1,09:00,09:50")
      ->needs(catalogue)
      ->type_name("FILE");
  plan->add_flag("--skip-unclear-times", format.skips_unclear_times,
                 "Show times that cannot be read in the description; they clash with nothing")
      ->needs(catalogue);
  plan->add_flag("--as-shown", format.reads_as_shown,
                 "Read a workbook's codes with their number formats, such as 001 for 1; needs gnumeric");
  plan->add_option("--section-in-code", format.section_in_code,
                   "The code ends with the section: its last N characters, or what follows this separator")
      ->type_name("N|SEPARATOR");
  plan->add_option("--credits", format.credits, "Which number counts in credits such as '1 to 4' or '4/3'")
      ->check(CLI::IsMember({"first", "last"}))
      ->type_name("WORD");
  plan->add_option("--shared-capacity", format.shared_capacity,
                   "Which capacity a cross-listed class has if its lines differ")
      ->check(CLI::IsMember({"largest", "sum"}))
      ->type_name("WORD");
  plan->add_option("--default-capacity", format.default_capacity, "Capacity of areas that have none")
      ->check(CLI::Range(0U, 10'000'000U))
      ->type_name("N");
  plan->add_option("--date-order", format.date_order, "Order of month, day and year in dates such as 3/4/2030")
      ->check(CLI::IsMember({"mdy", "dmy"}))
      ->type_name("WORD");
  plan->add_flag("--unpaired", format.is_unpaired,
                 "Give every day of a line all its times (default: the n-th days get the n-th time)");
  auto add_list = [plan](const char* option, std::vector<std::string>& values, const char* form, const char* what) {
    plan->add_option(option, values, what)->allow_extra_args(false)->type_name(form);
  };
  add_list("--term", format.terms, "NAME=FIRST..LAST",
           "Dates of a term or part of term: 'A=2030-03-04..2030-04-26'; repeatable");
  add_list("--only", format.only, "HEADING=VALUE", "Import only the lines with this value: 'Term=Fall'; repeatable");
  add_list("--replace", format.replacements, "ROLE:OLD=NEW",
           "Read a cell with this text as another: 'days:S=Sat', 'status:X=cancelled'; repeatable");
  add_list("--rewrite", format.rewrites, "ROLE:PATTERN=NEW",
           "Replace what a regular expression matches in a column: 'capacity:(\\d+) .*=$1'; repeatable");
}

} // namespace

void add_seat_import_options(CLI::App* plan, plan_command& command) {
  auto& marks = command.marks;
  for (auto [option, categories, what] :
       {std::tuple{"--off-sale", &marks.off_sale, "Keep the seats of this category off sale; repeatable"},
        {"--wheelchair", &marks.wheelchair, "The seats of this category are wheelchair spaces; repeatable"},
        {"--companion", &marks.companion,
         "The seats of this category are for companions of wheelchair users; repeatable"}})
    plan->add_option(option, *categories, what)->allow_extra_args(false)->type_name("CATEGORY");
  plan->add_option("--picture", command.picture, "Also write a picture of the hall to this SVG file")
      ->type_name("FILE");
  if (plan->get_name() == "import-plan") { // a seat list has no coordinates, and a column for sections
    plan->add_option("--focal-point", command.focal_point,
                     "Point of the plan to which the best seats are nearest (default: the centre of a drawn stage)")
        ->type_name("X,Y");
    plan->add_option("--section", command.sections,
                     "Give these rows a section of their own: 'Balcony=AA-AG,BA'; repeatable")
        ->allow_extra_args(false)
        ->type_name("NAME=ROWS");
  } else {
    plan->add_option("--arrange", command.arrangement,
                     "Sections from left to right and front to back: 'Left, Right; Balcony'. A name can have '*' for "
                     "any text, and ends with '<' if its seats are listed from the right")
        ->type_name("SECTIONS");
    plan->add_option("--rewrite", command.seat_rewrites,
                     "Replace what a regular expression matches in a column: 'seat:/=-'; repeatable")
        ->allow_extra_args(false)
        ->type_name("ROLE:PATTERN=NEW");
  }
}

void add_area_import_options(CLI::App* plan, plan_command& command) {
  auto& rules = command.rules;
  plan->add_option("--limit-per-user", rules.limit_per_user,
                   "Places that one user can have of each course or product, in all its sections or sizes; 0 means no "
                   "limit (default: 1 if the table has credits or times)")
      ->check(CLI::Range(0U, 10'000U))
      ->type_name("N");
  plan->add_option("--group-limit", rules.group_limit,
                   "Places that one user can have in each group of the Groups column")
      ->check(CLI::Range(0U, 10'000U))
      ->type_name("N");
  plan->add_flag("--waiting-list", rules.waiting_list, "Give every area a waiting list, unless the table says no");
  add_area_format_options(plan, rules.format);
}

} // namespace sluice::ctl
